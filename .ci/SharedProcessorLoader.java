import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Loads Error Prone once for all compilations of a Maven run. javac's own class loader would load
/// it for each of them, and the JVM would then compile its code forty times.
public final class SharedProcessorLoader extends ClassLoader {
    private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    /// Called by javac, which finds this class through its option `-XDprocloader`.
    public SharedProcessorLoader(URL[] path, ClassLoader parent) {
        super(
                LOADERS.computeIfAbsent(
                        Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
    }
}
