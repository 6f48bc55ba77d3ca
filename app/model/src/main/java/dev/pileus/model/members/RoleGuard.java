package dev.pileus.model.members;

import dev.pileus.api.MemberUpdate;
import dev.pileus.model.config.YamlDocument;
import java.util.Set;

/// Keeps a member's YAML from changing roles without a plan, since roles can move the database. A
/// change of the key that links the member to its Ceph daemons goes the same way, and is refused.
public final class RoleGuard {
    private RoleGuard() {}

    /// Thrown instead of sending a text that changes roles.
    public static final class PlanNeededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient MemberEdit.Change change;

        private PlanNeededException(MemberEdit.Change change) {
            super("The roles or the Ceph key of " + change.member() + " change");
            this.change = change;
        }

        /// Returns the whole edit, not only that of the roles.
        public MemberEdit.Change change() {
            return change;
        }
    }

    /// Returns a document that writes like the given one, but throws [PlanNeededException] if the
    /// roles or that key would change.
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
                    // the server refuses any other ETag
                    if (present.etag().equals(etag) && (!sameRoles || change.touchesCephMarker())) {
                        throw new PlanNeededException(change);
                    }
                    document.write().accept(update, etag);
                });
    }
}
