/// Declares the forwards, load balancers and peers of networks as kinds of resources, and judges
/// whether published ports lead to an instance. Start with [NetworkItemKind], [NetworkSurvey] and
/// [PortMarks]. The subpackage `acl` holds the network ACLs.
@NullMarked
package dev.pileus.model.networks;

import org.jspecify.annotations.NullMarked;
