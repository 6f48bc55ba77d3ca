package dev.pileus.testkit;

import dev.pileus.api.Json;
import dev.pileus.base.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// A simplestreams tree in the layout of the public image servers. Each image version has a
/// metadata tarball and a disk for virtual machines; except for `appliance`, it also has a
/// squashfs, a `root.tar.xz` with other content, and a delta. The file `/etc/build` identifies each
/// root file system by format, variant and date, such as `squashfs cloud 20260101`.
///
/// | alias | architectures | particularity |
/// |---|---|---|
/// | `busybox/1`, `busybox/1/default` | this host's, `armhf`, `ppc64el` | |
/// | `busybox/1/cloud` | this host's | |
/// | `nested/1` | this host's | requires nesting |
/// | `appliance/1` | this host's | only a virtual machine |
///
/// Only the squashfs images for this host can be started. Not thread-safe.
public final class PublicCatalog {
    /// The catalog's name for this host's architecture.
    public static final String HOST = System.getProperty("os.arch").replace("aarch64", "arm64");

    private static final String DISK = "disk-kvm.img";

    private static final List<Product> PRODUCTS =
            List.of(
                    new Product("busybox", "default", "armhf", Map.of()),
                    new Product("busybox", "default", HOST, Map.of()),
                    new Product("busybox", "default", "ppc64el", Map.of()),
                    new Product("busybox", "cloud", HOST, Map.of()),
                    new Product("nested", "default", HOST, Map.of("nesting", "true")),
                    new Product("appliance", "default", HOST, Map.of("secureboot", "false")));

    private final Path tree;
    private final Map<Product, Map<String, Object>> versions = new LinkedHashMap<>();
    private final Map<String, String> fingerprints = new HashMap<>();
    private int date = 20260100;

    private record Product(String os, String variant, String arch, Map<String, String> needs) {
        String id() {
            return String.join(":", os, "1", arch, variant);
        }

        List<String> aliases() {
            var full = os + "/1/" + variant;
            return variant.equals("default") ? List.of(full, os + "/1") : List.of(full);
        }
    }

    PublicCatalog(Path tree) {
        this.tree = tree;
    }

    /// Returns the fingerprint of an alias's newest squashfs image or, if it has none, of its
    /// newest virtual machine image.
    public String fingerprint(String alias, String architecture) {
        return Objects.requireNonNull(fingerprints.get(alias + "/" + architecture), alias);
    }

    /// Adds a newer image version to every simplestreams product, and rewrites the index files.
    public void rebuild() throws IOException {
        date++;
        var products = new LinkedHashMap<String, Object>();
        for (var product : PRODUCTS) {
            var all = versions.computeIfAbsent(product, _ -> new TreeMap<>());
            all.put(date + "_05:24", Map.of("items", build(product)));
            products.put(
                    product.id(),
                    Map.of(
                            "aliases", String.join(",", product.aliases()),
                            "arch", product.arch(),
                            "os", product.os(),
                            "release", "1",
                            "release_title", "1",
                            "variant", product.variant(),
                            "requirements", product.needs(),
                            "versions", all));
        }
        write(tree, "images", "images.json", products);
    }

    /// Adds a catalog below `releases/` in the layout of Ubuntu's server, whose metadata is listed
    /// for LXD only. Its one product has the aliases `24.04`, `n` and `noble`.
    public void addUbuntu() throws IOException {
        var releases = new PublicCatalog(tree.resolve("releases"));
        releases.date = date;
        var items = releases.build(new Product("ubuntu", "default", HOST, Map.of()));
        items.remove("incus.tar.xz");
        var product =
                Map.of(
                        "aliases",
                        "24.04,default,lts,n,noble",
                        "arch",
                        HOST,
                        "os",
                        "ubuntu",
                        "release",
                        "noble",
                        "release_codename",
                        "Noble Numbat",
                        "release_title",
                        "24.04 LTS",
                        "supported",
                        true,
                        "version",
                        "24.04",
                        "versions",
                        Map.of(String.valueOf(date), Map.of("label", "release", "items", items)));
        var id = "com.ubuntu.cloud:released:download";
        write(
                releases.tree,
                id,
                id + ".json",
                Map.of("com.ubuntu.cloud:server:24.04:" + HOST, product));
    }

    private static void write(Path root, String id, String file, Map<String, Object> products)
            throws IOException {
        var streams = Files.createDirectories(root.resolve("streams/v1"));
        Json.mapper()
                .writeValue(
                        streams.resolve(file),
                        Map.of(
                                "content_id",
                                id,
                                "datatype",
                                "image-downloads",
                                "format",
                                "products:1.0",
                                "products",
                                products));
        var entry =
                Map.of(
                        "datatype",
                        "image-downloads",
                        "format",
                        "products:1.0",
                        "path",
                        "streams/v1/" + file,
                        "products",
                        products.keySet());
        Json.mapper()
                .writeValue(
                        streams.resolve("index.json"),
                        Map.of("format", "index:1.0", "index", Map.of(id, entry)));
    }

    /// Writes the image files of a product's new version, and returns their simplestreams `items`
    /// entries.
    private Map<String, Object> build(Product product) throws IOException {
        var name = "images/%s/%d".formatted(product.id().replace(':', '/'), date);
        var folder = Files.createDirectories(tree.resolve(name));
        var metadata = metadata(product, folder);
        var items = new TreeMap<String, Object>();
        var combined = new HashMap<String, Object>();
        var disk = Files.writeString(folder.resolve("disk.qcow2"), name);
        items.put("disk.qcow2", item(DISK, disk));
        var fingerprint = hash(metadata, disk);
        combined.put("combined_disk-kvm-img_sha256", fingerprint);
        if (!product.os().equals("appliance")) {
            var tarball = tar(rootfs(product, folder, "tarball"), folder.resolve("rootfs.tar.xz"));
            var squashfs = squashfs(product, folder);
            var delta = Files.writeString(folder.resolve("delta.vcdiff"), name);
            items.put("root.tar.xz", item("root.tar.xz", tarball));
            items.put("root.squashfs", item("squashfs", squashfs));
            items.put("delta", item("squashfs.vcdiff", delta));
            fingerprint = hash(metadata, squashfs);
            combined.put("combined_squashfs_sha256", fingerprint);
            combined.put("combined_rootxz_sha256", hash(metadata, tarball));
            combined.put("combined_sha256", hash(metadata, tarball));
        }
        for (var type : List.of("incus.tar.xz", "lxd.tar.xz")) {
            var item = item(type, metadata);
            item.putAll(combined);
            items.put(type, item);
        }
        for (var alias : product.aliases()) {
            fingerprints.put(alias + "/" + product.arch(), fingerprint);
        }
        return items;
    }

    private Path metadata(Product product, Path folder) throws IOException {
        var content = Files.createDirectory(folder.resolve("metadata"));
        Files.writeString(
                content.resolve("metadata.yaml"),
                """
                architecture: %s
                creation_date: 1767225600
                properties: {os: %s, name: %s-%d}
                """
                        .formatted(product.arch(), product.os(), product.variant(), date));
        return tar(content, folder.resolve("incus.tar.xz"));
    }

    private Path squashfs(Product product, Path folder) throws IOException {
        var content = rootfs(product, folder, "squashfs");
        if (product.arch().equals(HOST)) {
            GuestImage.fill(content);
        }
        var file = folder.resolve("rootfs.squashfs");
        Command.of("mksquashfs", "" + content, "" + file, "-all-root", "-noD", "-mem", "32M")
                .output();
        return file;
    }

    private Path rootfs(Product product, Path folder, String build) throws IOException {
        var etc = Files.createDirectories(folder.resolve(build).resolve("etc"));
        Files.writeString(
                etc.resolve("build"), "%s %s %d".formatted(build, product.variant(), date));
        return folder.resolve(build);
    }

    private static Path tar(Path content, Path file) {
        Command.of("tar", "--owner=0", "--group=0", "-cJf", "" + file, "-C", "" + content, ".")
                .output();
        return file;
    }

    private Map<String, Object> item(String type, Path file) throws IOException {
        return new TreeMap<>(
                Map.of(
                        "ftype", type,
                        "path", tree.relativize(file).toString(),
                        "sha256", hash(file),
                        "size", Files.size(file)));
    }

    private static String hash(Path... files) throws IOException {
        var digest = Sha256.newDigest();
        for (var file : files) {
            digest.update(Files.readAllBytes(file));
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
