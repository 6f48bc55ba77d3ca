package dev.pileus.model.join.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberSettingsTest {
    private static final MemberConfigKey PARENT =
            new MemberConfigKey("network", "lan", "parent", "", "");
    private static final MemberConfigKey VLAN =
            new MemberConfigKey("network", "lan", "vlan", "", "");

    private final Messages messages = new Messages(Language.ENGLISH, Clock.systemUTC());

    @Test
    void groupsTheMembersByValueAndAsksEachThatAnswersOnce() {
        var image =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3", "m4")
                        .status("Offline", "m4")
                        .image();
        var asked = new ArrayList<String>();

        var settings =
                MemberSettings.read(
                        image.members(),
                        List.of(PARENT, VLAN),
                        (member, _) -> {
                            asked.add(member);
                            return Map.of("parent", member.equals("m2") ? "eno2" : "eth0");
                        });

        assertThat(asked).containsExactly("m1", "m2", "m3");
        assertThat(messages.text(settings.describe(PARENT)))
                .isEqualTo("On other members: eth0 (m1, m3); eno2 (m2)");
        assertThat(messages.text(settings.describe(VLAN)))
                .isEqualTo("On other members: not set (m1, m2, m3)");
    }

    @Test
    void saysWhenNoMemberWasRead() {
        assertThat(messages.text(MemberSettings.none().describe(PARENT)))
                .endsWith("could not be read.");
    }

    @Test
    void requiresTheParentOfAMacvlanNetwork() {
        assertThat(MemberSettings.isRequired("macvlan", "parent")).isTrue();
        assertThat(MemberSettings.isRequired("macvlan", "vlan")).isFalse();
        assertThat(MemberSettings.isRequired("bridge", "bridge.external_interfaces")).isFalse();
    }
}
