/// Describes network ACLs: their rules, where they are attached, and the traffic that they let
/// pass. Start with [NetworkAcl], and with [AclForecast], which predicts what an edit does to the
/// traffic of instances.
@NullMarked
package dev.pileus.model.networks.acl;

import org.jspecify.annotations.NullMarked;
