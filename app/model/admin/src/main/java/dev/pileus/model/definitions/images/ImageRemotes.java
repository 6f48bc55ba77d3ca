package dev.pileus.model.definitions.images;

import dev.pileus.api.InstanceSource;
import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.forecast.StockCommands;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The image remotes that can be named as `REMOTE:ALIAS`: the built-in ones and the user's.
public record ImageRemotes(List<ImageRemote> all) {
    private static final String IMAGES = "images";
    private static final String UBUNTU = "https://cloud-images.ubuntu.com/";

    /// Matches the address of `images:` in either stock client. Each serves only its own product.
    private static final Pattern STOCK_IMAGES =
            Pattern.compile("https://images\\.(linuxcontainers\\.org|lxd\\.canonical\\.com)/?");

    private static final List<ImageRemote> OF_LXC =
            List.of(
                    ImageRemote.simplestreams("ubuntu", UBUNTU + "releases/"),
                    ImageRemote.simplestreams("ubuntu-daily", UBUNTU + "daily/"),
                    ImageRemote.simplestreams("ubuntu-minimal", UBUNTU + "minimal/releases/"));

    public ImageRemotes {
        all = List.copyOf(all);
    }

    /// Reads the image servers and OCI registries of the stock clients; blocks.
    public static List<ImageRemote> configuredIn(ClientEnvironment environment) {
        return Stream.concat(
                        FoundRemotes.imageRemotesIn(environment).stream(),
                        FoundRemotes.registriesIn(environment).stream())
                .toList();
    }

    /// Adds the built-in remotes to the configured ones. Of two with one name, the first counts.
    public static ImageRemotes of(List<ImageRemote> configured, Capabilities server) {
        var byName = new TreeMap<String, ImageRemote>();
        configured.stream()
                .filter(one ->
                        !one.name().equals(IMAGES) || !STOCK_IMAGES.matcher(one.url()).matches())
                .forEach(one -> byName.putIfAbsent(one.name(), one));
        byName.putIfAbsent(IMAGES, ImageRemote.simplestreams(IMAGES, server.publicImageServer()));
        OF_LXC.forEach(one -> byName.putIfAbsent(one.name(), one));
        return new ImageRemotes(List.copyOf(byName.values()));
    }

    /// Returns the remote with whose name and a colon a text begins.
    public Optional<ImageRemote> namedIn(String typed) {
        return all.stream().filter(one -> typed.startsWith(one.name() + ":")).findFirst();
    }

    /// Returns a stock command that uses an image. For a server that the client does not know by
    /// default, a line before it adds the remote.
    ///
    /// @param command builds the command from the argument that names the image
    public static String command(
            InstanceSource source, StockCommands commands, UnaryOperator<String> command) {
        var image = source.alias().isEmpty() ? source.fingerprint() : source.alias();
        var url = source.server();
        if (url.isEmpty()) {
            return command.apply(commands.named(image));
        }
        var builtIn =
                STOCK_IMAGES.matcher(url).matches()
                        ? Optional.of(IMAGES)
                        : OF_LXC.stream()
                                .filter(one -> commands.isLxc() && one.url().equals(url))
                                .map(ImageRemote::name)
                                .findFirst();
        if (builtIn.isPresent()) {
            return command.apply(builtIn.get() + ":" + image);
        }
        var name = url.replaceAll("^https://(.*@)?|/$", "").replaceAll("[^\\w.]+", "-");
        var add =
                commands.command("remote add")
                        .arguments(name, OciImages.hideLogin(url))
                        .flag(
                                List.of(ImageRemote.SIMPLESTREAMS, OciImages.PROTOCOL)
                                                .contains(source.protocol())
                                        ? "--protocol=" + source.protocol()
                                        : "--public")
                        .project(source.project());
        return add.line() + "\n" + command.apply(name + ":" + image);
    }
}
