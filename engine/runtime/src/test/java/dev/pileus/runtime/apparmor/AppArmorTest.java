package dev.pileus.runtime.apparmor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppArmorTest {
    @TempDir Path root;
    private AppArmorHost host;

    @BeforeEach
    void createHost() throws IOException {
        host = new AppArmorHost(root);
    }

    @ParameterizedTest
    @CsvSource({
        "sys/module/apparmor/parameters/enabled, N, kernel",
        "proc/self/status, CapEff: 00000000a80425fb, CAP_MAC_ADMIN",
        "proc/self/uid_map, 0 1000000 65536, CAP_MAC_ADMIN",
        "proc/self/attr/apparmor/current, docker-default (enforce), itself confined"
    })
    void namesWhatKeepsItFromConfining(String file, String text, String reason) {
        assertThat(host.appArmor.obstacle()).isEmpty();
        host.files.file(file, text);
        assertThat(host.appArmor.obstacle().orElseThrow()).contains(reason);
    }

    @Test
    void runsProgramsDirectlyWithoutTheParser() throws IOException {
        Files.delete(root.resolve("apparmor_parser"));
        assertThat(host.appArmor.obstacle().orElseThrow()).contains("apt-get install apparmor");
        assertThat(ArchiveSandbox.of(host.appArmor, List.of(), List.of(root)).enter(List.of("tar")))
                .containsExactly("tar");
        assertThat(new DnsmasqProfile(host.appArmor, root).load(List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "unconfined, true",
        "busybox (unconfined), true",
        "lxc-c1 (complain), true",
        "/usr/bin/lxc-start (enforce), true",
        "unconfined//&:lxc-c1:init (enforce), true",
        "lxc-container-default-cgns (enforce), false",
        "lxc-c1//&:lxc-c1:unconfined (enforce), false"
    })
    void judgesAProcessByItsLabel(String label, boolean unconfined) {
        host.files.file("proc/7/attr/apparmor/current", label);
        assertThat(host.appArmor.isUnconfined(7)).isEqualTo(unconfined);
    }

    @Test
    void aDirectoryNameCannotInjectRules() throws IOException {
        var odd = Files.createDirectory(root.resolve("a\" r,\n{**}"));
        var link = Files.createSymbolicLink(root.resolve("link"), odd);
        var command =
                ArchiveSandbox.of(host.appArmor, List.of(), List.of(link)).enter(List.of("tar"));
        assertThat(command).anyMatch(word -> word.startsWith("pileus-archive-")).endsWith("tar");
        assertThat(host.loaded()).contains(root + "/a??r??????/{,**} rwl,");
    }

    @Test
    void excludesPrefixesFromAPattern() {
        assertThat(PathGlobs.except("/x/", "ab/", "ac")).isEqualTo("/x/{[^a],a[^bc],ab[^/]}**");
    }

    @ParameterizedTest
    @CsvSource({
        "server=/example.org/192.0.2.1, true",
        "addn-hosts=FOLDER/hosts, true",
        "addn-hosts=/srv/hosts, false",
        "dhcp-script=/srv/hook, false",
        "enable-tftp, false"
    })
    void confinesDnsmasqUnlessItNeedsTheHostsFiles(String line, boolean confined) {
        host.files.file("proc/7/attr/apparmor/current", "unconfined");
        var config = List.of(line.replace("FOLDER", root.toString()));
        var profile = new DnsmasqProfile(host.appArmor, root);
        assertThat(profile.isMissingFrom(7, config)).isEqualTo(confined);
        assertThat(profile.load(config).isEmpty()).isNotEqualTo(confined);
    }
}
