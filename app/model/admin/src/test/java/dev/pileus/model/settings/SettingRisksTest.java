package dev.pileus.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.settings.access.TrustTokenPlan;
import dev.pileus.model.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingRisksTest {
    @Test
    void warnsOfEndlessTokensOnlyWhereTheyAreTheDefault() {
        var old = Scene.of(Software.LXD_5_0, "m1").image();
        var current =
                Scene.of(Software.LXD_6_9, "m1").extension("ovn_nic_acceleration_parent").image();
        var unset = List.of(new SettingChange("", ServerKeys.TRUST_TOKEN_EXPIRY, "1d", ""));

        assertThat(new SettingRisks(old, unset).cautions()).hasSize(1);
        assertThat(new SettingRisks(current, unset).cautions()).isEmpty();
        assertThat(new SettingRisks(current, List.of()).tokens()).isEmpty();
        assertThat(TrustTokenPlan.validity(current))
                .isEqualTo(Phrase.of("access.expiry.after", "15d"));
        var engine = Scene.of(Software.INCUS_NEWEST, "m1").extension("pileus_token_expiry").image();
        assertThat(TrustTokenPlan.validity(engine))
                .isEqualTo(Phrase.of("access.expiry.after", "1d"));
    }

    @Test
    void cautionsAboutTheImageVolumeOfAProject() {
        var change =
                new SettingChange("m1", "storage.project.shop.images_volume", "", "fast/images");

        assertThat(KeyCautions.of(change)).isPresent();
    }
}
