package dev.pileus.model.hosts;

/// The default apt commands of a rolling maintenance.
///
/// @param daemon the name of the daemon's package, and the prefix of its other packages
record AptCommands(String daemon) {
    /// Defines the shell function `apt_get`, which waits at least ten minutes for a lock.
    /// `DPkg::Lock::Timeout` covers only dpkg's, so a download is tried until the locks of the
    /// lists and of the archives are free. needrestart is suspended, since it could restart Ceph or
    /// OVN on all hosts at once.
    private static final String FUNCTION =
            "apt_get() { for try in $(seq 120); do"
                    + " LC_ALL=C apt-get -y -o APT::Get::Download-Only=1 \"$@\" 2>&1"
                    + " | grep 'Could not get lock' || break; sleep 5; done;"
                    + " DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get -y"
                    + " -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold \"$@\"; }; ";

    /// Fetches the lists and the daemon's packages. Fails if a repository does not answer: by
    /// default apt only warns, and that host alone would keep the old version.
    String download() {
        return FUNCTION
                + "apt_get -o APT::Update::Error-Mode=any update && apt_get --download-only "
                + daemonOnly();
    }

    /// Upgrades only the daemon's installed packages, since all hosts do so together and in
    /// service.
    String update() {
        return FUNCTION + "apt_get " + daemonOnly();
    }

    /// Upgrades the other packages, including a kernel with a new package name. Fails if the lists
    /// have come to offer a newer daemon, which one member must not get alone.
    String upgrade() {
        return FUNCTION
                + "if apt-get -s --with-new-pkgs upgrade | grep '^Inst "
                + daemon
                + "[- ]';"
                + " then echo 'A newer daemon needs an update of all members'; false;"
                + " else apt_get --with-new-pkgs upgrade; fi";
    }

    static String install(String file) {
        return FUNCTION + "apt_get install " + file;
    }

    private String daemonOnly() {
        return "install --only-upgrade --no-remove '^" + daemon + "(-.*)?$'";
    }
}
