package dev.pileus.model.definitions.images;

import dev.pileus.api.Server;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.regex.Pattern;

/// The rules for images of OCI registries, which cannot be listed and so are typed.
public final class OciImages {
    public static final String PROTOCOL = "oci";

    private static final Pattern REFERENCE =
            Pattern.compile("[a-z0-9][a-z0-9._/-]*(:\\w[\\w.-]*)?(@sha256:[0-9a-f]{64})?");

    private OciImages() {}

    public static boolean areSupported(Server server) {
        return Capabilities.of(server).instances().runsOciImages();
    }

    /// Returns whether a text is a name with an optional `:TAG` and `@DIGEST`.
    public static boolean isReference(String text) {
        return REFERENCE.matcher(text).matches();
    }

    /// Returns why a server cannot create an instance from such an image.
    public static Optional<Phrase> refusal(Server server, boolean machine) {
        if (!areSupported(server)) {
            return Optional.of(Phrase.of("catalog.oci.unsupported"));
        }
        return machine ? Optional.of(Phrase.of("catalog.oci.machine")) : Optional.empty();
    }

    /// Returns an address with a placeholder in the place of its login.
    public static String hideLogin(String url) {
        return url.replaceFirst("://.*@", "://USER:PASSWORD@");
    }
}
