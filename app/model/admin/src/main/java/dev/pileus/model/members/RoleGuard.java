package dev.pileus.model.members;

import dev.pileus.api.MemberUpdate;
import dev.pileus.model.resources.edits.YamlDocument;
import java.util.Set;

/// Stops an edit of a member's YAML from changing roles without a plan, since roles can move the
/// database. A change of the key that links the member to its Ceph daemons is also diverted to a
/// plan, which refuses it.
public final class RoleGuard {
    private RoleGuard() {}

    /// Thrown instead of saving a member's YAML if it changes the roles or the Ceph key.
    public static final class PlanNeededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient MemberEdit.Change change;

        private PlanNeededException(MemberEdit.Change change) {
            super("The roles or the Ceph key of " + change.member() + " change");
            this.change = change;
        }

        /// Returns the whole edit of the member, including the changes to fields other than the
        /// roles.
        public MemberEdit.Change change() {
            return change;
        }
    }

    /// Wraps a member's YAML document so that saving throws [PlanNeededException] if it would
    /// change the roles, or the config key that links the member to its Ceph daemons.
    public static YamlDocument<MemberUpdate> around(
            String member, YamlDocument<MemberUpdate> document) {
        return new YamlDocument<>(
                document.type(),
                document.read(),
                (update, etag) -> {
                    var present = document.read().get();
                    var change = new MemberEdit.Change(member, present.value(), update);
                    boolean sameRoles =
                            Set.copyOf(present.value().roles()).equals(Set.copyOf(update.roles()));
                    // Demands a plan for the role or Ceph change only if the ETag is current: with
                    // a stale one, the server refuses the write anyway.
                    if (present.etag().equals(etag) && (!sameRoles || change.touchesCephMarker())) {
                        throw new PlanNeededException(change);
                    }
                    document.write().accept(update, etag);
                });
    }
}
