package dev.pileus.model.forecast.status;

import dev.pileus.api.MemberRole;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Names a member's roles as users read them. Its part in the database is always one of leader,
/// voter, stand-by and spare, whatever its server calls that.
public final class RoleTexts {
    private RoleTexts() {}

    /// Returns the part in the database, followed by the other roles under the server's names.
    public static Phrase of(List<String> roles) {
        var names = new ArrayList<>(List.of(inDatabase(roles)));
        roles.stream()
                .filter(Predicate.not(RoleTexts::isAssignedByServer).and(role -> !role.isBlank()))
                .map(Phrase::verbatim)
                .forEach(names::add);
        return new Phrase.Joined(", ", names);
    }

    private static Phrase inDatabase(List<String> roles) {
        if (roles.contains(MemberRole.LEADER)) {
            return Phrase.of("settings.role.leader");
        }
        if (roles.stream().anyMatch(MemberRole::votes)) {
            return Phrase.of("settings.role.voter");
        }
        return Phrase.of(
                roles.contains(MemberRole.STANDBY)
                        ? "settings.role.standby"
                        : "settings.role.spare");
    }

    private static boolean isAssignedByServer(String role) {
        return MemberRole.votes(role) || role.equals(MemberRole.STANDBY);
    }
}
