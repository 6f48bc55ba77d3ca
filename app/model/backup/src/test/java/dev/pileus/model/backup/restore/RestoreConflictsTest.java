package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Profile;
import dev.pileus.model.backup.store.BackupDefinitions.PerMember;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Guest;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Plans a restore beside what the target has already: namesakes, addresses and profiles.
class RestoreConflictsTest extends RestoreScene {
    @Test
    void neverAttachesTheNamesakeOfAnotherMember() {
        backup.add(DB).volume("data", "m2").volume("data", "m1");
        backup.presentVolumes.add(new Entity.Volume("local", "default", "data", "m1"));
        scene.status("Evacuated", "m2");

        assertThat(omitted()).contains("db: It needs data");
    }

    @Test
    void trustsOnlyAVolumeWhoseImportWasSeenToEnd() {
        backup.add(DB).volume("data", "m2");
        var target = new ImportTarget("default", "data", "local", "m2");
        var object = ApiObject.of(BackupItem.Kind.VOLUME, target);
        backup.presentVolumes.add(target.volume());

        backup.earlier.put(object, new RestoreJournal.Entry(1, object, "data", false, ""));
        assertThat(omitted()).contains("may lack files", "db: It needs data");
        backup.earlier.put(
                object, new RestoreJournal.Entry(1, object, "another archive", true, ""));
        assertThat(omitted()).contains("data: The name is taken");
        assertThat(texts(plan().cautions())).contains("filled data from another backup");
        backup.earlier.put(
                object, new RestoreJournal.Entry(1, object, "another archive", false, ""));
        assertThat(texts(plan().cautions()))
                .contains("data was interrupted", "rename")
                .doesNotContain("from another backup", "delete that volume");
        backup.earlier.put(object, new RestoreJournal.Entry(1, object, "data", true, ""));
        assertThat(targets()).extracting(ImportTarget::name).containsExactly("db");
        assertThat(plan().acknowledgement()).isEmpty();
    }

    @Test
    void saysWhatToDoAboutANamesakeOnASilentMember() {
        backup.add(WEB);
        scene.add(WEB.on("m2")).status("Offline", "m2").silent("m2");

        assertThat(texts(plan().cautions()))
                .contains("exist on m2", "may still run there: web", "replace or remove");
    }

    @Test
    void warnsOfDuplicateAddressesPortsAndSubnets() {
        UnaryOperator<Guest> wired =
                guest ->
                        guest.with("volatile.eth0.hwaddr", "00:16:3e:00:00:01")
                                .device("eth0", "type=nic", "network=br0", "ipv4.address=10.0.0.5")
                                .device("http", "type=proxy", "listen=tcp:0.0.0.0:80");
        backup.add(wired.apply(WEB)).networks.add(new PerMember<>(bridge("br1"), Map.of()));
        scene.add(wired.apply(Guest.running("renamed").on("m1")));
        networks.add(bridge("br0"));

        assertThat(texts(plan().cautions()))
                .contains(
                        "00:16:3e:00:00:01, which renamed",
                        "10.0.0.5, which renamed",
                        "refuse to start either",
                        "tcp:0.0.0.0:80, as renamed",
                        "overlaps that of br0");
    }

    @Test
    void attachesAVolumeThatTheExistingProfileLacks() {
        backup.addInheriting(DB).volume("data", "m2");
        profiles.add(new Profile("default", "", Map.of(), Map.of(), List.of(), "default"));

        assertThat(texts(plan().cautions())).contains("db will get its own device data");
        assertThat(plan().acknowledgement()).isEmpty();
    }

    @Test
    void asksBeforeAnExistingProfileAttachesALiveVolume() {
        backup.addInheriting(DB).volume("data", "m2");
        backup.presentVolumes.add(new Entity.Volume("local", "default", "live", "m2"));
        var disk = Map.of("type", "disk", "pool", "local", "source", "live", "path", "/data");
        profiles.add(
                new Profile("default", "", Map.of(), Map.of("new", disk), List.of(), "default"));

        assertThat(texts(plan().cautions()))
                .contains("existing volume live")
                .doesNotContain("own device");
        assertThat(plan().acknowledgement()).isPresent();
    }

    @Test
    void warnsOfDisksOutsideThePoolsThatAreInUse() {
        UnaryOperator<Guest> attached =
                guest ->
                        guest.device("a", "type=disk", "source=/srv")
                                .device("b", "type=disk", "source=ceph:rbd/x");
        backup.add(attached.apply(WEB)).add(attached.apply(Guest.stopped("far").on("m2")));
        assertThat(texts(plan().cautions()))
                .contains("web will attach ceph:rbd/x")
                .doesNotContain("uses too");

        scene.add(attached.apply(Guest.running("live").on("m1")));
        assertThat(texts(plan().cautions()))
                .contains(
                        "web will be able to write to /srv, which live",
                        "far will need /srv",
                        "far will be able to write to ceph:rbd/x, which live");
    }

    @Test
    void leavesOutAStaticAddressThatTheExistingNetworkCannotLease() {
        networks.add(bridge("br0"));
        var address = "ipv4.address=10.7.0.5";
        backup.add(WEB.device("eth0", "type=nic", "network=br0", address))
                .add(
                        Guest.stopped("routed")
                                .on("m1")
                                .device(
                                        "eth0",
                                        "type=nic",
                                        "nictype=routed",
                                        "parent=br0",
                                        address));

        assertThat(omitted()).startsWith("web: The address 10.7.0.5 is outside network br0");
        assertThat(targets()).extracting(ImportTarget::name).containsExactly("routed");
    }

    @Test
    void warnsOfABridgeOnTheSubnetOfAMember() {
        backup.add(WEB.device("eth0", "type=nic", "network=br1"));
        backup.networks.add(new PerMember<>(bridge("br1"), Map.of()));
        scene.member("m2", "url", "https://10.0.0.12:8443");

        assertThat(texts(plan().cautions())).contains("10.0.0.0/24 holds the address of m2.");
    }
}
