package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.apparmor.AppArmorHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LxcAppArmorTest {
    private static final String OWN = "lxc.apparmor.profile = lxc-m1-c1//&:lxc-m1-c1:\n";

    @TempDir Path root;
    private AppArmorHost host;
    private LxcAppArmor member;

    @BeforeEach
    void createHost() throws IOException {
        host = new AppArmorHost(root);
        member = new LxcAppArmor(host.appArmor, "m1");
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, true",
        "false, true, true",
        "true, false, false",
        "true, true, true"
    })
    void givesEachKindOfContainerAProfileAndANamespace(
            boolean privileged, boolean nesting, boolean mountsAnything) {
        assertThat(confine("c1", privileged, nesting)).endsWith(OWN).doesNotContain("mac_admin");
        assertThat(host.appArmor.namespaces()).containsExactly("lxc-m1-c1");
        assertThat(host.loaded().contains("\nmount,")).isEqualTo(mountsAnything);
    }

    @Test
    void standsInForTheGeneratedProfileOfLiblxc() {
        assertThat(
                        confine(
                                "c1",
                                false,
                                false,
                                "lxc.apparmor.profile='generated'",
                                "lxc.apparmor.raw = mount fstype=nfs,"))
                .endsWith(OWN);
        assertThat(host.loaded()).contains("\nmount fstype=nfs,\n");
    }

    @Test
    void leavesAChosenProfileAndKeepsTheHostsPolicyOutOfReach() {
        assertThat(confine("c1", true, false, "lxc.apparmor.profile=unconfined"))
                .isEqualTo("lxc.cap.drop = mac_admin\nlxc.apparmor.profile=unconfined\n");
        assertThat(host.loaded()).isEmpty();
    }

    @Test
    void refusesToStartWithAProfileThatDoesNotLoad() {
        assertThatThrownBy(() -> confine("c1", false, false, "lxc.apparmor.raw = nonsense"))
                .hasMessageContaining("Cannot load the AppArmor profile");
    }

    @Test
    void givesNoNamespaceFromWithinOne() {
        host.files.file(AppArmorHost.KERNEL + ".ns_stacked", "yes");
        assertThat(confine("c1", true, true)).contains("mac_admin").endsWith("= lxc-m1-c1\n");
    }

    @Test
    void hashesHandlesThatCouldBeSyntax() {
        confine("a{b}:_c1", false, true);
        assertThat(host.appArmor.namespaces().getFirst()).matches("lxc-m1-\\p{XDigit}{64}");
    }

    @Test
    void unloadsOnlyItsOwnEndedContainers() {
        List.of("lxc-m1-c1", "lxc-m1-c2", "lxc-m2-c2").forEach(host.appArmor::createNamespace);
        host.files.file(AppArmorHost.KERNEL + "policy/profiles/lxc-m1-c2.7/name", "lxc-m1-c2");
        member.retain(Set.of("c1"));
        assertThat(host.appArmor.namespaces()).containsExactly("lxc-m1-c1", "lxc-m2-c2");
        assertThat(root.resolve(AppArmorHost.KERNEL + ".remove")).hasContent("lxc-m1-c2");
    }

    private String confine(String handle, boolean privileged, boolean nesting, String... raw) {
        var launch =
                new ContainerSpec(
                        handle,
                        "c1",
                        "",
                        root,
                        privileged,
                        ContainerSpec.Ids.SHARED,
                        nesting,
                        false,
                        ContainerSpec.Limits.NONE,
                        List.of(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        List.of(raw),
                        ContainerSpec.Grants.NONE);
        return member.confine(launch, String.join("\n", raw) + "\n");
    }
}
