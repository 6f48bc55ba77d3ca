/// Offers the wizards that add or replace a member. Start with [JoinActions]; [MembershipWorkflow]
/// checks a server before it joins, and [JoinWorkflow] only issues a token and follows the join.
/// The subpackage `formation` makes a standalone server a cluster, and `cloud` builds one from
/// nearby servers.
@NullMarked
package dev.pileus.desktop.join;

import org.jspecify.annotations.NullMarked;
