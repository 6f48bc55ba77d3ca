package dev.pileus.server;

import java.lang.reflect.Proxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles SIGPWR, which announces a host shutdown. Uses reflection, since Java offers signals only
/// in `sun.misc` and any direct use of it causes a compiler warning.
final class PowerFailure {
    private static final Logger LOG = LoggerFactory.getLogger(PowerFailure.class);

    private PowerFailure() {}

    /// Registers the action to run on SIGPWR; only logs if the signal cannot be handled.
    static void listen(Runnable reaction) {
        try {
            var type = Class.forName("sun.misc.Signal");
            var handlerType = Class.forName("sun.misc.SignalHandler");
            var handler =
                    Proxy.newProxyInstance(
                            PowerFailure.class.getClassLoader(),
                            new Class<?>[] {handlerType},
                            (proxy, method, arguments) -> {
                                reaction.run();
                                return null;
                            });
            type.getMethod("handle", type, handlerType)
                    .invoke(null, type.getConstructor(String.class).newInstance("PWR"), handler);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            LOG.info("Does not hear when the host goes down: {}", e.toString());
        }
    }
}
