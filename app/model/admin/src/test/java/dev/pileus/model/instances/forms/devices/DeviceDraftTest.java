package dev.pileus.model.instances.forms.devices;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigKeys;
import dev.pileus.api.Instance;
import dev.pileus.api.Profile;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.instances.forms.FormDraft;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.instances.forms.FormTarget;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeviceDraftTest {
    private static final Entity WEB = new Entity.Instance("default", "web");
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Map<String, String> NIC =
            Map.of("type", "nic", "network", "br0", "future.key", "1");

    private final ConfigForm container = form(Instance.CONTAINER);
    private final ConfigForm machine = form(Instance.VIRTUAL_MACHINE);

    private static ConfigForm form(String type) {
        var web =
                new Instance(
                        "web",
                        "default",
                        type,
                        "",
                        StatusCode.RUNNING,
                        "m1",
                        "x86_64",
                        "",
                        false,
                        false,
                        List.of("base"),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Instant.EPOCH,
                        Instant.EPOCH,
                        null,
                        null);
        var profile = new Profile("base", "", Map.of(), Map.of("eth0", NIC), List.of(), "default");
        var base = ClusterImage.nothing();
        var image =
                new ClusterImage(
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
                                List.of(),
                                List.of(),
                                List.of(),
                                Map.of(),
                                List.of(profile),
                                List.of()),
                        Set.of(),
                        Observations.NONE);
        var target = FormTarget.of(WEB).orElseThrow();
        return new ConfigForm(
                target,
                FormDraft.EMPTY.rebased(target.listed(image).orElseThrow()),
                ConfigKeys.NONE,
                image);
    }

    private static StorageVolume volume(
            String name, String member, String content, String project) {
        return new StorageVolume(
                Map.of(),
                "",
                name,
                StorageVolume.CUSTOM,
                List.of(),
                member,
                content,
                project,
                Instant.EPOCH);
    }

    @Test
    void overridesAnInheritedDeviceWithAllItsOptions() {
        var row = DeviceRow.of(container).getFirst();
        var draft = new DeviceDraft(container, DeviceKind.NIC, row.options()).with("mtu", "1400");

        assertThat(ENGLISH.text(row.origin(WEB))).isEqualTo("profile base");
        assertThat(row.isRemovableFrom(WEB)).isFalse();
        assertThat(draft.options()).containsAllEntriesOf(NIC).containsEntry("mtu", "1400");
        assertThat(new DeviceKeys(draft, List.of()).shown())
                .extracting(FormKey::name)
                .contains("future.key");
    }

    @Test
    void conflictsWithADeviceThatWasStoredWhileItsDialogWasOpen() {
        var edit =
                new DeviceDraft(container, DeviceKind.NIC, NIC).with("mtu", "1400").change("eth0");
        var before = container.draft();
        var after = before.rebased(before.with(edit.field(), NIC).edited());

        assertThat(before.with(edit).changes()).containsExactly(edit);
        assertThat(before.with(edit).conflicts()).isEmpty();
        assertThat(after.with(edit).conflicts()).containsExactly(edit);
    }

    @Test
    void keepsTheOnlyRootDiskOfAnInstance() {
        var root = DeviceDraft.fresh(container, DeviceKind.ROOT).with("pool", "local").options();

        assertThat(new DeviceRow("root", root, root, Optional.empty()).isRemovableFrom(WEB))
                .isFalse();
    }

    @Test
    void avoidsTheNameOfAnInheritedDevice() {
        var draft = DeviceDraft.fresh(container, DeviceKind.NIC);

        assertThat(draft.freeName()).isEqualTo("eth1");
        assertThat(draft.nameProblem("eth0")).isPresent();
        assertThat(draft.nameProblem("")).isPresent();
    }

    @Test
    void completesAPortWithTheProtocolOfTheOtherEnd() {
        var draft =
                DeviceDraft.fresh(container, DeviceKind.PROXY)
                        .with("listen", "udp:[::]:53")
                        .with("connect", "5353");

        assertThat(draft.problem()).isEmpty();
        assertThat(draft.options()).containsEntry("connect", "udp:127.0.0.1:5353");
        assertThat(List.of("0", "65536", "99999999999", "web"))
                .allMatch(port -> draft.with("connect", port).problem().isPresent());
    }

    @Test
    void forwardsToAMachineByNat() {
        var draft = DeviceDraft.fresh(machine, DeviceKind.PROXY).with("connect", "80");

        assertThat(draft.options())
                .containsEntry("nat", "true")
                .containsEntry("connect", "tcp:0.0.0.0:80");
        assertThat(draft.with("listen", "80").problem()).isPresent();
        assertThat(draft.with("listen", "tcp:192.0.2.1:80").problem()).isEmpty();
    }

    @Test
    void offersOnlyVolumesThatTheInstanceCanAttach() {
        var volumes =
                List.of(
                        volume("near", "m1", "filesystem", "default"),
                        volume("far", "m2", "filesystem", "default"),
                        volume("foreign", "m1", "filesystem", "shop"),
                        volume("raw", "", "block", "default"));

        assertThat(
                        new DeviceKeys(DeviceDraft.fresh(container, DeviceKind.VOLUME), volumes)
                                .choices("source"))
                .containsExactly("near");
        assertThat(
                        new DeviceKeys(DeviceDraft.fresh(machine, DeviceKind.VOLUME), volumes)
                                .choices("source"))
                .containsExactly("near", "raw");
    }

    @Test
    void givesTheSizeToTheNewVolumeAndNotToItsDisk() {
        var draft =
                DeviceDraft.fresh(machine, DeviceKind.NEW_VOLUME)
                        .with("pool", "local")
                        .with("source", "data")
                        .with("size", "1GiB");

        assertThat(draft.isComplete()).isTrue();
        assertThat(draft.options()).containsOnlyKeys("type", "pool", "source");
        assertThat(draft.volumeCreation().size()).isEqualTo("1GiB");
    }

    @Test
    void mountsAHostPathInAContainerBelowItsRoot() {
        var draft = DeviceDraft.fresh(container, DeviceKind.HOST_PATH).with("source", "/srv");

        assertThat(draft.isComplete()).isFalse();
        assertThat(draft.with("path", "/").problem()).isPresent();
        assertThat(draft.with("path", "/mnt").problem()).isEmpty();
    }

    @Test
    void namesEveryCommonOptionInWords() {
        for (var kind : DeviceKind.values()) {
            assertThat(new DeviceKeys(DeviceDraft.fresh(container, kind), List.of()).shown())
                    .isNotEmpty()
                    .noneMatch(key -> ENGLISH.text(key.title()).startsWith("devices."));
        }
    }
}
