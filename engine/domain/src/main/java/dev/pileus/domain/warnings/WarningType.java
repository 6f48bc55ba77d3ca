package dev.pileus.domain.warnings;

import java.util.Arrays;
import java.util.Optional;

/// The types of warnings, each with its severity.
public enum WarningType {
    OFFLINE_MEMBER("Offline cluster member", Severity.LOW),
    RESTORED_MEMBER("Cluster member restored from an old copy", Severity.HIGH),
    POOL_UNAVAILABLE("Storage pool unavailable", Severity.HIGH),
    UNKNOWN_DATA("Storage holds data that the database does not know", Severity.MODERATE),
    SETTING_IGNORED("Configuration key has no effect", Severity.LOW),
    NETWORK_UNAVAILABLE("Network unavailable", Severity.HIGH),
    NETWORK_KEY_IGNORED("Network key has no effect", Severity.MODERATE),
    SIZE_IGNORED("Disk size is not enforced", Severity.MODERATE),
    APPARMOR_DISABLED("AppArmor support has been disabled", Severity.LOW),
    SECCOMP_MISSING("Seccomp policy is missing", Severity.MODERATE),
    INSTANCE_UNCONFINED("Instance is not confined by AppArmor", Severity.MODERATE),
    CERTIFICATE_NOT_UPDATED("Unable to update cluster certificate", Severity.LOW),
    INSTANCE_NOT_STARTED("Failed to autostart instance", Severity.HIGH),
    INSTANCES_STRANDED("Instances of an offline cluster member cannot be moved", Severity.HIGH);

    private final String title;
    private final Severity severity;

    WarningType(String title, Severity severity) {
        this.title = title;
        this.severity = severity;
    }

    /// Returns the warning's `type` as the API shows it and the database stores it.
    public String title() {
        return title;
    }

    Severity severity() {
        return severity;
    }

    static Optional<WarningType> of(String title) {
        return Arrays.stream(values()).filter(type -> type.title.equals(title)).findFirst();
    }

    /// The `severity` of a warning in the API.
    enum Severity {
        LOW("low"),
        MODERATE("moderate"),
        HIGH("high");

        private final String word;

        Severity(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }
}
