package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequiredEntitlementTest {
    private record Acl(String project, String name, String entityType)
            implements GrantableSubject {}

    private record Forward(String name, Subject parent) implements NestedSubject {}

    @Test
    void namesTheEntityTypesOfLxd() {
        assertThat(
                        List.<Subject>of(
                                new Entity.Image("shop", "ab12"),
                                new Entity.Network("shop", "br0"),
                                new Acl("shop", "web", "network_acl"),
                                new Entity.Profile("shop", "web"),
                                new Entity.Project("shop"),
                                new Entity.StoragePool("fast")))
                .map(RequiredEntitlementTest::toDelete)
                .map(required -> required.type() + " " + required.isClusterWide())
                .containsExactly(
                        "image false",
                        "network false",
                        "network_acl false",
                        "profile false",
                        "project true",
                        "storage_pool true");
    }

    @Test
    void anyChangeOfANestedSubjectEditsItsParent() {
        assertThat(toDelete(new Forward("192.0.2.1", new Entity.Network("shop", "br0"))))
                .isEqualTo(new RequiredEntitlement("network", "shop", "br0", "", "can_edit"));
    }

    private static RequiredEntitlement toDelete(Subject subject) {
        return RequiredEntitlement.of(Right.DELETE, subject).orElseThrow();
    }
}
