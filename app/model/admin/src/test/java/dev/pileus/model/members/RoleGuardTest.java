package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.MemberUpdate;
import dev.pileus.client.Versioned;
import dev.pileus.model.forecast.FakeCeph;
import dev.pileus.model.resources.edits.ConfigDraft;
import dev.pileus.model.resources.edits.YamlDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoleGuardTest {
    private static final MemberUpdate PRESENT = member("event-hub", "");

    private final List<MemberUpdate> sent = new ArrayList<>();
    private final YamlDocument<MemberUpdate> document =
            RoleGuard.around(
                    "m1",
                    new YamlDocument<>(
                            MemberUpdate.class,
                            () -> new Versioned<>(PRESENT, "1"),
                            (update, _) -> sent.add(update)));

    @Test
    void sendsATextThatKeepsTheRoles() throws Exception {
        var wanted = member("event-hub", "top shelf");

        draft(wanted).apply(document);

        assertThat(sent).containsExactly(wanted);
    }

    @Test
    void handsOverTheWholeEditIfTheRolesChange() {
        var wanted = member("database-client", "top shelf");

        assertThatThrownBy(() -> draft(wanted).apply(document))
                .isInstanceOfSatisfying(
                        RoleGuard.PlanNeededException.class,
                        needed ->
                                assertThat(needed.change())
                                        .isEqualTo(new MemberEdit.Change("m1", PRESENT, wanted)));
        assertThat(sent).isEmpty();
    }

    @Test
    void sendsNoTextThatChangesTheMarkerOfCeph() {
        var wanted =
                new MemberUpdate(PRESENT.roles(), "default", "", FakeCeph.MARKER, PRESENT.groups());

        assertThatThrownBy(() -> draft(wanted).apply(document))
                .isInstanceOf(RoleGuard.PlanNeededException.class);
        assertThat(sent).isEmpty();
    }

    private ConfigDraft draft(MemberUpdate wanted) {
        return ConfigDraft.EMPTY.reload(document).withText(YamlDocument.yaml(wanted));
    }

    private static MemberUpdate member(String role, String description) {
        return new MemberUpdate(
                List.of(role), "default", description, Map.of(), List.of("default"));
    }
}
