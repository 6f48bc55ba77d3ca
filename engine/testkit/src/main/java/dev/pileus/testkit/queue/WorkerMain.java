package dev.pileus.testkit.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Path;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// The JVM that runs test classes of one module; see [Worker]. Each line of its standard input
/// names a class, a tag expression and a method pattern, with tabs between them. All classes run in
/// one launcher session, which keeps the shared clusters.
final class WorkerMain {
    /// The line that follows the output of each class.
    static final String FINISHED = "queue: the class has finished";

    private WorkerMain() {}

    /// Runs classes until the input ends.
    ///
    /// @param arguments the folder for [ClassReport]s
    static void main(String[] arguments) throws IOException {
        // JavaFX's thread would keep the JVM alive.
        Thread.currentThread()
                .setUncaughtExceptionHandler((_, failure) -> {
                    failure.printStackTrace();
                    System.exit(1);
                });
        var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        System.setIn(InputStream.nullInputStream());
        var output = System.out;
        try (var session = LauncherFactory.openSession()) {
            for (var line = requests.readLine(); line != null; line = requests.readLine()) {
                var fields = line.split("\t", -1);
                var request =
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(fields[0]))
                                .filters(TagFilter.includeTags(fields[1]), methods(fields[2]));
                var report = new ClassReport(Path.of(arguments[0]), fields[0]);
                session.getLauncher().execute(request.build(), report);
                report.write();
                output.println("\n" + FINISHED);
            }
        }
        System.exit(0);
    }

    /// Returns a filter for names such as `joins+leaves*`; an empty pattern matches all methods.
    private static PostDiscoveryFilter methods(String pattern) {
        var names = pattern.replace("+", "|").replace("*", ".*");
        return test ->
                FilterResult.includedIf(
                        pattern.isEmpty()
                                || !(test.getSource().orElse(null) instanceof MethodSource method)
                                || method.getMethodName().matches(names));
    }
}
