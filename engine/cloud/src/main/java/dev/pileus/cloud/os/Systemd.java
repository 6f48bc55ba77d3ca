package dev.pileus.cloud.os;

/// Controls units through `systemctl`. A failure is a [dev.pileus.cloud.CloudException].
public final class Systemd {
    private static final String SYSTEMCTL = "systemctl";

    private final Programs programs;

    public Systemd(Programs programs) {
        this.programs = programs;
    }

    /// Returns whether systemd is this computer's service manager.
    public boolean isRunning() {
        return programs.has(SYSTEMCTL)
                && programs.run(SYSTEMCTL, "show", "--property=Version").succeeded();
    }

    /// Reads unit files that have changed.
    public void reload() {
        programs.output(SYSTEMCTL, "daemon-reload");
    }

    /// Starts a unit now and at every boot, also if it has failed too often before.
    public void enable(String unit) {
        programs.run(SYSTEMCTL, "reset-failed", unit);
        programs.output(SYSTEMCTL, "enable", "--now", unit);
    }

    /// Stops a unit, and no longer starts it at boot.
    public void disable(String unit) {
        programs.output(SYSTEMCTL, "disable", "--now", unit);
    }
}
