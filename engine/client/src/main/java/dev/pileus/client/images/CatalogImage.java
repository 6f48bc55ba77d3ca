package dev.pileus.client.images;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An image in a simplestreams catalog. One version of a product has several: different builds for
/// containers, and disks for virtual machines.
///
/// @param serial the version's name, which begins with its date
/// @param label such as `release` or `daily`; may be empty
/// @param type the root file's type, or `tar.gz` for a unified image
/// @param files the unified image, or the metadata and the root file
record CatalogImage(
        String fingerprint,
        String serial,
        String label,
        String type,
        boolean isContainer,
        CatalogEntry.Format format,
        List<File> files) {
    private static final List<String> METADATA = List.of("incus.tar.xz", "lxd.tar.xz");
    private static final List<String> UNIFIED =
            List.of("incus_combined.tar.gz", "lxd_combined.tar.gz");
    private static final List<String> DISKS = List.of("disk-kvm.img", "disk1.img", "uefi1.img");

    /// The values of `ftype` that images consist of; deltas and manifests are not among them.
    static final Set<String> FILE_TYPES =
            Set.copyOf(
                    Stream.of(METADATA, UNIFIED, DISKS, List.of("squashfs", "root.tar.xz"))
                            .flatMap(List::stream)
                            .toList());

    CatalogImage {
        files = List.copyOf(files);
    }

    long size() {
        return files.stream().mapToLong(File::size).sum();
    }

    /// A file of an image on a simplestreams server.
    ///
    /// @param path relative to the server's base URL
    /// @param size in bytes; 0 if the catalog does not tell
    record File(String path, String sha256, long size) {
        private static final Pattern SIZE = Pattern.compile("\\d{1,15}");

        private static File of(Map<String, String> item) {
            var size = item.getOrDefault("size", "");
            return new File(
                    item.getOrDefault("path", ""),
                    item.getOrDefault("sha256", ""),
                    SIZE.matcher(size).matches() ? Long.parseLong(size) : 0);
        }
    }

    /// Returns the images of one product version in a simplestreams catalog, best first. The
    /// squashfs comes before `root.tar.xz`, which on public servers is a build for plain LXC with
    /// cloud-init switched off.
    ///
    /// @param items the fields of the version's files, by `ftype`
    static List<CatalogImage> of(
            String serial, String label, Map<String, Map<String, String>> items) {
        var version = new Version(serial, label, items, new ArrayList<>());
        version.addSplit("squashfs", "combined_squashfs_sha256");
        version.addUnified();
        version.addSplit("root.tar.xz", "combined_rootxz_sha256", "combined_sha256");
        DISKS.forEach(
                disk -> version.addSplit(disk, "combined_" + disk.replace('.', '-') + "_sha256"));
        return version.images();
    }

    /// Collects the split and unified images that the files of one simplestreams product version
    /// form.
    private record Version(
            String serial,
            String label,
            Map<String, Map<String, String>> items,
            List<CatalogImage> images) {
        /// Adds the split images (metadata and root file) with a root file of the given type, if
        /// the product version has one.
        ///
        /// @param keys the metadata file's fields that may hold the fingerprint, best first
        void addSplit(String type, String... keys) {
            var root = items.get(type);
            if (root == null) {
                return;
            }
            for (var name : METADATA) {
                var metadata = items.getOrDefault(name, Map.of());
                var fingerprint =
                        Stream.of(keys)
                                .map(key -> metadata.getOrDefault(key, ""))
                                .filter(value -> !value.isEmpty())
                                .findFirst()
                                .orElse("");
                add(
                        name,
                        fingerprint,
                        type,
                        !DISKS.contains(type),
                        File.of(metadata),
                        File.of(root));
            }
        }

        void addUnified() {
            for (var name : UNIFIED) {
                var item = items.getOrDefault(name, Map.of());
                var file = File.of(item);
                add(
                        name,
                        file.sha256(),
                        "tar.gz",
                        !"virtual-machine".equals(item.get("combined_type")),
                        file);
            }
        }

        private void add(
                String metadataType,
                String fingerprint,
                String type,
                boolean isContainer,
                File... files) {
            if (!fingerprint.isEmpty()) {
                var format =
                        metadataType.startsWith("lxd")
                                ? CatalogEntry.Format.LXD
                                : CatalogEntry.Format.INCUS;
                images.add(
                        new CatalogImage(
                                fingerprint,
                                serial,
                                label,
                                type,
                                isContainer,
                                format,
                                List.of(files)));
            }
        }
    }
}
