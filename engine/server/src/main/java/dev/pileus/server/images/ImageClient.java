package dev.pileus.server.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.NewImage;
import dev.pileus.client.images.ImageDownloads.Route;
import dev.pileus.client.images.OfferedImage;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.RemoteImages;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.operations.Progress;
import java.io.IOException;
import java.util.function.LongConsumer;

/// Looks up and downloads images from remote servers over HTTPS, through the proxy in
/// `core.proxy_https`. Only unrestricted callers may make it connect to this host itself.
public final class ImageClient implements RemoteImages.Servers {
    private static final long STEP = 4_000_000;

    private final ConfigValues settings;
    private final Architecture architecture;

    /// @param settings the cluster-wide configuration
    /// @param architecture this host's architecture, used if a request names none
    public ImageClient(ConfigValues settings, Architecture architecture) {
        this.settings = settings;
        this.architecture = architecture;
    }

    @Override
    public RemoteImages.Offer find(NewImage.Source source, String wanted) {
        var everywhere = Caller.current().map(Caller::isUnrestricted).orElse(false);
        var route =
                new Route(
                        settings.value("core.proxy_https"),
                        settings.value("core.proxy_ignore_hosts"),
                        everywhere);
        var kind = wanted.isEmpty() ? architecture.word() : wanted;
        try {
            return new FoundImage(OfferedImage.find(source, kind, route));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private static ApiException failed(IOException e) {
        return new ApiException(500, "Failed to fetch the image: " + e.getMessage());
    }

    private record FoundImage(OfferedImage image) implements RemoteImages.Offer {
        @Override
        public String fingerprint() {
            return image.fingerprint();
        }

        @Override
        public ImageUpload fetch(ImageUpload upload, Progress progress) {
            try {
                return upload.with(
                        image.fetch(upload.metadata(), upload.rootfs(), telling(progress)));
            } catch (IOException e) {
                throw failed(e);
            }
        }

        /// Reports each percent, or every few megabytes if the size is unknown.
        private LongConsumer telling(Progress progress) {
            long size = image.size();
            long step = size > 0 ? size / 100 : STEP;
            var told = new long[1];
            return bytes -> {
                if (bytes - told[0] >= step) {
                    told[0] = bytes;
                    var amount = "%d MB".formatted(bytes / 1_000_000);
                    progress.put(
                            "download_progress",
                            size > 0
                                    ? "%d%% (%s)"
                                            .formatted(Math.min(100, 100 * bytes / size), amount)
                                    : amount);
                }
            };
        }
    }
}
