package dev.pileus.model.instances.forms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigKeys;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Profile;
import dev.pileus.api.StatusCode;
import dev.pileus.api.Warning;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.instances.forms.devices.DeviceDraft;
import dev.pileus.model.instances.forms.devices.DeviceKeys;
import dev.pileus.model.instances.forms.devices.DeviceKind;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Uses an excerpt of the metadata of Incus.
class ConfigFormTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Field MEMORY = Field.ofKey("limits.memory");
    private static final Field NOTE = Field.ofKey("user.note");
    private static final FormTarget<?, ?, ?> WEB =
            FormTarget.of(new Entity.Instance("default", "web")).orElseThrow();

    private ConfigKeys metadata =
            Json.mapper()
                    .readValue(
                            getClass().getResourceAsStream("/forms/incus-keys.json"),
                            ConfigKeys.class);
    private ClusterImage image = image(Instance.CONTAINER, StatusCode.RUNNING);
    private final FormDraft clean = FormDraft.EMPTY.rebased(WEB.listed(image).orElseThrow());

    private static ClusterImage image(String type, int status) {
        var web =
                new Instance(
                        "web",
                        "default",
                        type,
                        "",
                        status,
                        "m1",
                        "x86_64",
                        "",
                        false,
                        false,
                        List.of("small", "large"),
                        Map.of("future.key", "1", "volatile.uuid", "u"),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Instant.EPOCH,
                        Instant.EPOCH,
                        null,
                        null);
        var profiles =
                List.of(
                        new Profile(
                                "small",
                                "",
                                Map.of("limits.memory", "1GiB"),
                                Map.of("eth0", Map.of("type", "nic")),
                                List.of(),
                                "default"),
                        new Profile(
                                "large",
                                "",
                                Map.of("limits.memory", "4GiB"),
                                Map.of(),
                                List.of(),
                                "default"));
        var base = ClusterImage.nothing();
        return new ClusterImage(
                base.takenAt(),
                base.link(),
                base.server(),
                base.cluster(),
                base.members(),
                List.of(),
                List.of(web),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new ClusterDefinitions(
                        List.of(), List.of(), List.of(), Map.of(), profiles, List.of()),
                Set.of(),
                Observations.NONE);
    }

    private ConfigForm form(FormDraft draft) {
        return new ConfigForm(WEB, draft, metadata, image);
    }

    private String origin(FormDraft draft) {
        return ENGLISH.text(form(draft).row(MEMORY).origin());
    }

    private KeyEffect effect(String key) {
        return form(clean).row(Field.ofKey(key)).effect();
    }

    private List<String> cautions(FormDraft draft) {
        return Planner.plan(FieldEdit.of(form(draft)), PlanFacts.of(image, "")).cautions().stream()
                .map(one -> ENGLISH.text(one.headline()))
                .toList();
    }

    @Test
    void namesTheLastProfileOfTheDraftAsOrigin() {
        assertThat(origin(clean)).isEqualTo("profile large");
        assertThat(origin(clean.withProfiles(List.of("large", "small"))))
                .isEqualTo("profile small");
        assertThat(origin(clean.withProfiles(List.of()))).isEqualTo("default");
        assertThat(origin(clean.withProfiles(List.of("small", "hidden")))).startsWith("unknown");
        assertThat(origin(clean.withValue(MEMORY, "8GiB"))).isEqualTo("this instance (was 4GiB)");
    }

    @Test
    void listsTheKeysOfItsTypeAndUnknownOnesThatAreSet() {
        assertThat(form(clean).fields("resources", ""))
                .extracting(Field::name)
                .containsExactly("limits.cpu", "limits.memory", "limits.processes");
        assertThat(form(clean).fields(FormCatalog.OTHER, ""))
                .extracting(Field::name)
                .startsWith("description", "future.key")
                .contains("limits.hugepages.1GB")
                .doesNotContain("volatile.uuid", "environment.*");
        assertThat(form(clean).search("user.note", "", ENGLISH)).containsExactly(NOTE);
    }

    @Test
    void saysAtOnceOnlyWithEvidence() {
        assertThat(effect("limits.cpu.allowance")).isEqualTo(KeyEffect.AT_ONCE);
        assertThat(effect("raw.lxc")).isEqualTo(KeyEffect.RESTART);
        assertThat(effect("environment.A")).isEqualTo(KeyEffect.RESTART);
        assertThat(effect("boot.autostart")).isEqualTo(KeyEffect.MEMBER_START);
        metadata = ConfigKeys.NONE;
        assertThat(effect("limits.cpu.allowance")).isEqualTo(KeyEffect.UNSTATED);
        image = image(Instance.CONTAINER, StatusCode.STOPPED);
        assertThat(effect("limits.memory")).isEqualTo(KeyEffect.NEXT_START);
    }

    @Test
    void offersTheFirmwareSettingThatTheServerHas() {
        var machine = image(Instance.VIRTUAL_MACHINE, StatusCode.RUNNING);
        var lxd6 =
                metadata(
                        """
                        {"configs":{"instance":{"boot":{"keys":[
                          {"boot.mode":{"type":"string","condition":"virtual machine"}}]}}}}
                        """);

        assertThat(new FormCatalog(WEB, lxd6, machine).key("boot.mode").choices()).contains("bios");
        assertThat(new FormCatalog(WEB, ConfigKeys.NONE, machine).keys())
                .extracting(FormKey::name)
                .contains("security.secureboot")
                .doesNotContain("boot.mode");
    }

    @Test
    void findsTheOptionsOfUsbDevicesInTheMetadataOfLxd() {
        metadata =
                metadata(
                        """
                        {"configs":{"device-unix-usb":{"device-conf":{"keys":[{"vendorid":{}}]}}}}
                        """);
        var usb = new DeviceDraft(form(clean), DeviceKind.OTHER, Map.of("type", "usb"));

        assertThat(new DeviceKeys(usb, List.of()).shown())
                .extracting(FormKey::name)
                .contains("vendorid");
    }

    @Test
    void takesNoInitialValueForADefault() {
        var incus7 =
                metadata(
                        """
                        {"configs": {"network_bridge": {"common": {"keys": [
                          {"ipv4.address": {"default": "- (initial value on creation: `auto`)"}},
                          {"ipv4.nat": {"default":
                            "`false`(initial value on creation if `ipv4.address` is set to `auto`: `true`)"}}
                        ]}}}}
                        """);
        var cluster = Scene.of(Software.INCUS_NEWEST, "m1").bridge("br0", Map.of()).image();
        var bridge = FormTarget.of(new Entity.Network("default", "br0")).orElseThrow();

        var catalog = new FormCatalog(bridge, incus7, cluster);

        assertThat(catalog.key("ipv4.nat").usual()).isEqualTo("false");
        assertThat(catalog.key("ipv4.address").usual()).isEmpty();
    }

    private static ConfigKeys metadata(String json) {
        return Json.mapper().readValue(json, ConfigKeys.class);
    }

    @Test
    void knowsThatAMemberWithoutTheControllerIgnoresALimit() {
        var warning =
                Json.mapper()
                        .convertValue(
                                Map.of(
                                        "location",
                                        "m1",
                                        "status",
                                        "acknowledged",
                                        "type",
                                        "Couldn't find the CGroup memory controller"),
                                Warning.class);
        assertThat(
                        Stream.of("limits.memory", "limits.processes")
                                .map(key ->
                                        KeyEffect.of(
                                                WEB.scope(),
                                                FormKey.plain(key),
                                                image.instances(),
                                                List.of(warning))))
                .containsExactly(KeyEffect.NO_CONTROLLER, KeyEffect.AT_ONCE);
    }

    @Test
    void promisesLessForARunningMachine() {
        image = image(Instance.VIRTUAL_MACHINE, StatusCode.RUNNING);
        assertThat(effect("limits.memory")).isEqualTo(KeyEffect.HOTPLUG);
        assertThat(effect("raw.apparmor")).isEqualTo(KeyEffect.STOPPED_ONLY);
        assertThat(cautions(clean.withValue(Field.ofKey("limits.memory.hugepages"), "true")))
                .singleElement()
                .asString()
                .contains("may refuse");
    }

    @Test
    void warnsOfRestartsAndOfDevicesThatLeaveWithAProfile() {
        assertThat(cautions(clean.withValue(MEMORY, "8GiB"))).isEmpty();
        assertThat(
                        cautions(
                                clean.withValue(Field.ofKey("raw.lxc"), "x")
                                        .withProfiles(List.of("large"))))
                .containsExactly(
                        "A running instance will get raw.lxc only after a restart.",
                        "1 instance will lose the network interface eth0.");
    }

    @Test
    void conflictsWithAKeyThatWasStoredWhileTheYamlWasInvalid() {
        var broken = FormYaml.of(form(clean)).typed("config: [", WEB);
        var newer = clean.rebased(clean.withValue(MEMORY, "2GiB").edited());
        var mended = broken.typed(FormYaml.of(form(clean.withValue(MEMORY, "8GiB"))).text(), WEB);

        assertThat(mended.applyTo(newer, broken).conflicts()).hasSize(1);
    }

    @Test
    void mergesOtherKeysAndStopsAtAConcurrentChangeOfItsOwn() {
        var mine =
                clean.withValue(MEMORY, "8GiB").rebased(clean.withValue(NOTE, "theirs").edited());
        assertThat(form(mine).obstacle()).isEmpty();
        assertThat(mine.edited().value(NOTE)).isEqualTo("theirs");

        var clash =
                mine.rebased(clean.withValue(MEMORY, "2GiB").edited()).withValue(MEMORY, "9GiB");
        assertThat(form(clash).obstacle()).isPresent();
        assertThat(form(clash.overwriting()).obstacle()).isEmpty();
        assertThat(clash.without(clash.conflicts()).edited().value(MEMORY)).isEqualTo("2GiB");
    }

    @Test
    void doesNotTakeAnUnreachableInstanceForAnEmptyOne() {
        image = image(Instance.CONTAINER, StatusCode.ERROR);
        assertThat(WEB.listed(image)).isEmpty();
        assertThat(form(clean).obstacle()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "16 GiB,16GiB,true",
        "1.5 GiB,1536MiB,true",
        "2g,2GiB,true",
        "1GB,1GB,true",
        "2 gb,2GB,true",
        "1.5 GB,1500MB,true",
        "50 %,50%,true",
        "16,16,false",
        "lots,lots,false"
    })
    void readsSizes(String typed, String sent, boolean valid) {
        var key = form(clean).row(MEMORY).key();
        assertThat(key.normalized(typed)).isEqualTo(sent);
        assertThat(key.problem(sent).isEmpty()).isEqualTo(valid);
    }

    @Test
    void saysWhatAnEmptyLimitMeans() {
        var processes = Field.ofKey("limits.processes");
        assertThat(ENGLISH.text(form(clean).placeholder(processes))).isEqualTo("no limit");
        assertThat(form(clean).placeholder(MEMORY))
                .isEqualTo(form(clean).row(MEMORY).placeholder());
        var bare = clean.withProfiles(List.of());
        assertThat(ENGLISH.text(form(bare).placeholder(MEMORY))).isEqualTo("no limit");
        image = image(Instance.VIRTUAL_MACHINE, StatusCode.RUNNING);
        assertThat(ENGLISH.text(form(bare).placeholder(MEMORY))).isEqualTo("no limit (VMs: 1GiB)");
    }

    @Test
    void saysWhenADeviceTakesEffect() {
        assertThat(form(clean).deviceEffect(true)).isEqualTo(KeyEffect.AT_ONCE);
        assertThat(form(clean).deviceEffect(false)).isEqualTo(KeyEffect.UNSTATED);
        image = image(Instance.VIRTUAL_MACHINE, StatusCode.RUNNING);
        assertThat(form(clean).deviceEffect(true)).isEqualTo(KeyEffect.HOTPLUG);
        image = image(Instance.CONTAINER, StatusCode.STOPPED);
        assertThat(form(clean).deviceEffect(true)).isEqualTo(KeyEffect.NEXT_START);
    }

    @Test
    void anOutdatedYamlTextRevertsNothing() {
        var yaml = FormYaml.of(form(clean));
        var newer = clean.rebased(clean.withValue(NOTE, "theirs").edited());
        var typed =
                yaml.typed(yaml.text().replace("config:", "config:\n  limits.memory: 2GiB"), WEB);
        assertThat(yaml.text()).doesNotContain("volatile");
        assertThat(typed.applyTo(newer, yaml).changes())
                .extracting(FieldChange::field)
                .containsExactly(MEMORY);
    }

    @Test
    void keepsAndExplainsAFaultyText() {
        var yaml = FormYaml.of(form(clean));
        var typed = yaml.typed(yaml.text().replace("config:", "config:\nlimits.cpu: 1"), WEB);
        assertThat(ENGLISH.text(typed.fault().orElseThrow()))
                .startsWith("Line 3: “limits.cpu” is not indented.");
        assertThat(typed.following(form(clean.withValue(NOTE, "x")))).isEqualTo(typed);
        assertThat(yaml.typed(yaml.text() + "restore: snap0\n", WEB).fault()).isPresent();
    }

    @Test
    void indentsAndCompletesOnlyBelowConfig() {
        var keys = List.of("limits.cpu", "limits.memory");
        assertThat(YamlTyping.breakLine("config: {}")).isEqualTo("config:\n  ");
        assertThat(YamlTyping.breakLine("  a: b")).isEqualTo("  a: b\n  ");
        assertThat(YamlTyping.completions("config:\n  lim\n  limits.cpu: 1", 13, keys))
                .containsExactly("limits.memory");
        assertThat(YamlTyping.completions("devices:\n  lim", 14, keys)).isEmpty();
    }
}
