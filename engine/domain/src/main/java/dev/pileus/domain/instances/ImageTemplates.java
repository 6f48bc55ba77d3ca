package dev.pileus.domain.instances;

/// Renders an image's file templates into an instance, such as its host name or `cloud-init` data.
public interface ImageTemplates {
    /// The configuration key that stores a pending template trigger until the next start.
    String DUE = "volatile.apply_template";

    String CREATE = "create";
    String COPY = "copy";
    String RENAME = "rename";
    String START = "start";

    /// Renders the templates for a trigger. Failures are only logged, so that a broken template
    /// does not prevent the start.
    void apply(InstanceVolume volume, StoredInstance instance, String occasion);
}
