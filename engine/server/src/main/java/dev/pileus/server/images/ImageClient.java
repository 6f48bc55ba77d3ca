package dev.pileus.server.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.NewImage;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.images.ImageDownloads.Route;
import dev.pileus.client.images.ImageNotOfferedException;
import dev.pileus.client.images.OfferedImage;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.RemoteImages;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.operations.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/// Looks up and downloads images from remote servers, through the proxies in `core.proxy_*` or in
/// the daemon's environment. Only unrestricted callers may make it connect to this host itself.
public final class ImageClient implements RemoteImages.Servers {
    private static final long STEP = 4_000_000;
    private static final String LOOPBACK = "localhost,127.0.0.0/8,::1";

    private final UnaryOperator<String> settings;
    private final ProxySettings inherited;

    /// Creates the client for remote image servers.
    ///
    /// @param settings returns the value of a cluster-wide key
    /// @param environment the daemon's environment variables, whose `HTTPS_PROXY` and `NO_PROXY`
    ///   apply where the proxy keys are unset
    public ImageClient(UnaryOperator<String> settings, Map<String, String> environment) {
        this.settings = settings;
        this.inherited = ProxySettings.from(environment);
    }

    @Override
    public RemoteImages.Offer find(NewImage.Source source, List<String> architectures) {
        var names =
                architectures.stream()
                        .flatMap(word -> Architecture.named(word).names().stream())
                        .toList();
        try {
            return new FoundImage(OfferedImage.find(source, names, route()));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    Route route() {
        var proxy = settings.apply("core.proxy_https");
        var direct = settings.apply("core.proxy_ignore_hosts");
        if (direct.isEmpty()) {
            direct = inherited.exceptions();
        }
        if (proxy.isEmpty() && !inherited.url().isEmpty()) {
            proxy = inherited.url();
            direct += "," + LOOPBACK;
        }
        var toThisHost = Caller.current().map(Caller::isUnrestricted).orElse(false);
        return new Route(proxy, direct, toThisHost, settings.apply("core.proxy_http"));
    }

    private static ApiException failed(IOException e) {
        return new ApiException(
                e instanceof ImageNotOfferedException ? 404 : 500,
                "Failed to fetch the image: " + e.getMessage());
    }

    private record FoundImage(OfferedImage image) implements RemoteImages.Offer {
        @Override
        public String fingerprint() {
            return image.fingerprint();
        }

        @Override
        public boolean isFoundByAlias() {
            return image.isFoundByAlias();
        }

        @Override
        public Map<String, String> properties() {
            return image.properties();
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

        /// Returns a listener that updates the operation's `download_progress` after each percent,
        /// or every 4 MB if the image's size is unknown.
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
