package dev.pileus.testkit.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A test class, as its source file describes it.
///
/// @param file the source file, relative to the project's root
/// @param source the text of that file
record TestClass(String file, String source) {
    private static final String SOURCES = "/src/test/java/";
    private static final Pattern SLOW = Pattern.compile("(?m)^ *@(Slow|Tag\\(\"slow\"\\))");

    /// Finds the test classes of all modules, in the order of their paths.
    static List<TestClass> findAll(Path root) throws IOException {
        var classes = new ArrayList<TestClass>();
        for (var part : List.of("app", "engine")) {
            try (var files = Files.walk(root.resolve(part))) {
                for (var path : files.filter(TestClass::isTestSource).sorted().toList()) {
                    classes.add(
                            new TestClass(
                                    root.relativize(path).toString(), Files.readString(path)));
                }
            }
        }
        return classes;
    }

    private static boolean isTestSource(Path path) {
        var name = path.toString();
        return name.contains(SOURCES) && (name.endsWith("IT.java") || name.endsWith("Test.java"));
    }

    String name() {
        return file.substring(file.indexOf(SOURCES) + SOURCES.length(), file.lastIndexOf('.'))
                .replace('/', '.');
    }

    String simpleName() {
        return name().substring(name().lastIndexOf('.') + 1);
    }

    String packageName() {
        return name().substring(0, name().lastIndexOf('.'));
    }

    /// Returns the module whose class path and folder the test runs with. As under Maven,
    /// `engine/contract` runs the integration tests of the client and the testkit.
    String module() {
        var module = file.substring(0, file.indexOf(SOURCES));
        return isIntegrationTest() && List.of("engine/client", "engine/testkit").contains(module)
                ? "engine/contract"
                : module;
    }

    boolean isIntegrationTest() {
        return file.endsWith("IT.java");
    }

    /// Returns whether the whole class is marked as slow.
    boolean isSlow() {
        return source.contains("\n@Slow");
    }

    boolean hasSlowCases() {
        return SLOW.matcher(source).find();
    }

    /// Returns whether the class takes a lock that only one JVM of a machine can hold.
    boolean takesHostLock() {
        return Stream.of("@RealBtrfs", "@RealCeph", "@RealZfs").anyMatch(source::contains);
    }

    @Override
    public String toString() {
        return name();
    }
}
