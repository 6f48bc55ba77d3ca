package dev.pileus.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SubjectTest {
    private record Zone(String name) implements Subject {}

    @Test
    void severalEntitiesStayAnEntity() {
        List<Entity> members = List.of(new Entity.Member("m1"), new Entity.Member("m2"));
        assertThat(Subject.of(members)).contains(new Entity.Several(members));
    }

    @Test
    void selectsNoneOneOrSeveralOfAnotherKind() {
        var zones = List.of(new Zone("a"), new Zone("b"));
        assertThat(Subject.of(List.of())).isEmpty();
        assertThat(Subject.of(zones.subList(0, 1))).contains(new Zone("a"));
        var both = Subject.of(zones).orElseThrow();
        assertThat(both.all()).isEqualTo(zones);
        assertThat(both.name()).isEqualTo("a, b");
    }
}
