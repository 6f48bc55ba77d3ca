package dev.pileus.domain.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyCatalogTest {
    /// The classes that hold tables of keys, with the entities that describe them.
    private static final Map<String, List<String>> TABLES =
            Map.of(
                    "profiles.InstanceOptions", List.of("instance", "kernel"),
                    "profiles.DeviceOptions", List.of("devices"),
                    "storage.PoolDefaults", List.of("storage_all"),
                    "volumes.VolumeRules", List.of("storage_volume_dir"),
                    "projects.ProjectOptions", List.of("project"));

    @Test
    void describesEveryKeyThatIsAccepted() throws ReflectiveOperationException {
        var missing = new ArrayList<String>();
        for (var table : tables()) {
            table.options().names().stream()
                    .filter(name -> !table.described().contains(name))
                    .forEach(name -> missing.add(table.name() + ": " + name));
            table.options().families().stream()
                    .filter(family ->
                            table.described().stream().noneMatch(family.asMatchPredicate()))
                    .forEach(family -> missing.add(table.name() + ": " + family));
        }
        assertThat(missing).as("keys that need a line in options/keys.txt").isEmpty();
    }

    @Test
    void describesNoKeyThatIsUnknown() throws ReflectiveOperationException {
        for (var table : tables()) {
            assertThat(table.described()).as(table.name()).allMatch(table.options()::knows);
        }
    }

    @Test
    void describesNoKeyTwice() {
        assertThat(KeyCatalog.all())
                .map(key -> List.of(key.entity(), key.group(), key.name()))
                .doesNotHaveDuplicates();
    }

    @Test
    void defaultsAreValidValues() throws ReflectiveOperationException {
        for (var table : tables()) {
            for (var key : table.keys()) {
                if (key.initialText().startsWith("`")) {
                    assertThat(
                                    table.options()
                                            .rule(key.name())
                                            .flatMap(rule -> rule.complaint(key.initial())))
                            .as(key.name())
                            .isEmpty();
                }
            }
        }
    }

    @Test
    void namesMalformedLine() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KeyCatalog.parse("[server core]\na.b | number | | Text."))
                .withMessageEndingWith("a.b | number | | Text.");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KeyCatalog.parse("a.b | bool | | Before any section."));
    }

    /// Reads the tables by reflection, since each is private to its feature.
    private static List<Table> tables() throws ReflectiveOperationException {
        var tables = new ArrayList<Table>();
        for (var owner : TABLES.entrySet()) {
            var keys = owner.getValue().stream().flatMap(it -> KeyCatalog.of(it).stream()).toList();
            var found = new ArrayList<Table>();
            for (var field :
                    Class.forName("dev.pileus.domain." + owner.getKey()).getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    found.addAll(tables(owner.getKey(), field.get(null), keys));
                }
            }
            var byType = found.stream().filter(it -> !it.name().equals(owner.getKey())).toList();
            assertThat(found).as(owner.getKey()).isNotEmpty();
            tables.addAll(byType.isEmpty() ? found : byType);
        }
        return tables;
    }

    /// Returns the tables in a field, which is one table or a map by device type or driver.
    private static List<Table> tables(String owner, Object field, List<KeyDescription> keys) {
        var tables = new ArrayList<Table>();
        if (field instanceof Options options) {
            tables.add(new Table(owner, options, keys));
        } else if (field instanceof Map<?, ?> byType) {
            byType.forEach((type, value) -> {
                if (value instanceof Options options) {
                    var own = keys.stream().filter(key -> isOf(key, type.toString())).toList();
                    tables.add(new Table(owner + " " + type, options, own));
                }
            });
        }
        return tables;
    }

    private static boolean isOf(KeyDescription key, String type) {
        return key.group().replaceFirst("_.*", "").equals(type)
                || key.entity().endsWith("_" + type);
    }

    private record Table(String name, Options options, List<KeyDescription> keys) {
        /// Returns the described names, with an example in the place of each `*`.
        List<String> described() {
            return keys.stream().map(key -> key.name().replace("*", "net.example")).toList();
        }
    }
}
