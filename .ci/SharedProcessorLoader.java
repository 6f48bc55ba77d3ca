import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Loads Error Prone once for each thread of a Maven run. javac's own class loader would load it for
/// each compilation, and the JVM would then compile its code forty times.
public final class SharedProcessorLoader extends ClassLoader {
    /// Threads share no loader: NullAway has a static map that concurrent compilations corrupt.
    private static final ThreadLocal<Map<String, ClassLoader>> LOADERS =
            ThreadLocal.withInitial(HashMap::new);

    /// Called by javac, which finds this class through its option `-XDprocloader`.
    public SharedProcessorLoader(URL[] path, ClassLoader parent) {
        super(
                LOADERS.get()
                        .computeIfAbsent(
                                Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
    }
}
