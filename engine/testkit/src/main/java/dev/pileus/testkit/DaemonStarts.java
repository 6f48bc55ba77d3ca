package dev.pileus.testkit;

/// Announces each daemon that the testkit starts on standard output, where the queue of `./pileus
/// test` counts them. That also reaches it from a child JVM.
public final class DaemonStarts {
    /// The system property that turns the announcements on.
    public static final String PROPERTY = "pileus.announce.starts";

    /// The beginning of each announcement.
    public static final String LINE = "testkit: starting the daemon of ";

    private DaemonStarts() {}

    static void announce(String server) {
        if (Boolean.getBoolean(PROPERTY)) {
            System.out.println(LINE + server);
        }
    }
}
