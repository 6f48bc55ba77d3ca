/// Network ACLs: their rules, where they are attached, and the traffic that they let pass.
@NullMarked
package dev.pileus.model.networks.acl;

import org.jspecify.annotations.NullMarked;
