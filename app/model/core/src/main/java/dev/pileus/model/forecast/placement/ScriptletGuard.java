package dev.pileus.model.forecast.placement;

/// Marks threads that must stay responsive, since a scriptlet can run for most of a second.
public final class ScriptletGuard {
    private static final ThreadLocal<Boolean> EXCLUDED = ThreadLocal.withInitial(() -> false);

    private ScriptletGuard() {}

    /// Declares that no scriptlet may run on the calling thread.
    public static void excludeCurrent() {
        EXCLUDED.set(true);
    }

    /// Fails on an excluded thread if assertions are enabled, as they are in all tests.
    public static void assertAllowed() {
        assert !EXCLUDED.get() : "A scriptlet runs on " + Thread.currentThread().getName();
    }
}
