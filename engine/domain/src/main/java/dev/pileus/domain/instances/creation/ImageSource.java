package dev.pileus.domain.instances.creation;

import dev.pileus.api.InstanceSource;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.operations.Progress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Provides the images that new instances are created from. Thread-safe.
public interface ImageSource {
    /// Finds an image by alias, fingerprint, fingerprint prefix or properties.
    ///
    /// @param project the project of the request
    Optional<BaseImage> find(Reader reader, String project, InstanceSource wanted);

    /// Downloads a remote image into a project, unless the project already has it.
    ///
    /// @param wanted names the remote server and the image
    /// @param architectures the architectures that an alias may resolve to, best first; empty for
    ///   the default
    /// @return a source that names the local copy
    /// @throws dev.pileus.api.ApiException if the download fails
    InstanceSource fetch(
            String project, InstanceSource wanted, List<String> architectures, Progress progress)
            throws InterruptedException;

    /// Returns the project's `images.default_architecture`, or an empty string if it has none.
    default String defaultArchitecture(Reader reader, String project) {
        return "";
    }

    /// Unpacks an image's `rootfs` and, if present, its `metadata.yaml` and `templates` into a
    /// local directory. Fetches the image from another member if necessary.
    ///
    /// @param folder an existing, empty directory
    /// @throws dev.pileus.api.ApiException on failure; the caller removes the directory
    void unpack(String project, BaseImage image, Path folder, Progress progress)
            throws InterruptedException;

    /// Returns the batch that postpones the expiry of a cached image, as [#unpack] does.
    Batch use(String fingerprint);

    /// The image metadata that a new instance inherits.
    ///
    /// @param architecture as the REST API names it
    /// @param type `container` or `virtual-machine`
    /// @param properties such as `os` to `busybox`
    /// @param profiles the profiles to use if the request names none
    record BaseImage(
            String fingerprint,
            String architecture,
            String type,
            Map<String, String> properties,
            List<String> profiles) {
        public BaseImage {
            properties = Map.copyOf(properties);
            profiles = List.copyOf(profiles);
        }
    }
}
