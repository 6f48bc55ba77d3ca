package dev.pileus.base;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The mounts and loop devices that a killed daemon leaves in a directory. They must be released
/// before the directory is deleted, or the deletion would reach into storage pools. There are none
/// on other systems than Linux.
///
/// @param root an absolute path without symbolic links
public record DirectoryMounts(Path root) {
    private static final Path MOUNTS = Path.of("/proc/self/mounts");
    private static final Path DEVICES = Path.of("/sys/block");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final int TIMEOUT_SECONDS = 120;

    /// Returns the mount points below the directory, in the order of mounting.
    public List<String> mountPoints() throws IOException {
        if (!Files.exists(MOUNTS)) {
            return List.of();
        }
        return new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
                .lines()
                .map(line ->
                        ESCAPE.matcher(line.split(" ", -1)[1])
                                .replaceAll(octal ->
                                        Matcher.quoteReplacement(
                                                Character.toString(
                                                        Integer.parseInt(octal.group(1), 8)))))
                .filter(this::contains)
                .toList();
    }

    /// Returns the names of the loop devices whose files are below the directory, such as `loop3`.
    public List<String> loopDevices() throws IOException {
        if (!Files.isDirectory(DEVICES)) {
            return List.of();
        }
        try (var devices = Files.list(DEVICES)) {
            return devices.map(device -> String.valueOf(device.getFileName()))
                    .filter(device -> contains(attribute(device, "backing_file")))
                    .toList();
        }
    }

    /// Detaches all loop devices and mounts below the directory. Those still in use are released
    /// when their last user ends.
    ///
    /// @throws IOException if a mount remains
    public void release() throws IOException {
        // Detaches loop devices before unmounting: another program may at once reuse a loop device
        // that an unmount has freed.
        for (var device : loopDevices()) {
            if (attribute(device, "autoclear").equals("0")) {
                run("losetup", "--detach", "/dev/" + device);
            }
        }
        var complaints = new ArrayList<String>();
        for (var mountPoint : mountPoints().reversed()) {
            // Unmounts without resolving the path, which would block on an unreachable file server.
            complaints.add(run("umount", "--lazy", "--no-canonicalize", mountPoint));
        }
        var left = mountPoints();
        if (!left.isEmpty()) {
            throw new IOException(
                    "%s is still mounted: %s"
                            .formatted(left.getFirst(), String.join("", complaints).strip()));
        }
    }

    private boolean contains(String path) {
        return path.startsWith(root + "/");
    }

    private static String attribute(String device, String name) {
        try {
            return Files.readString(DEVICES.resolve(device, "loop", name)).strip();
        } catch (IOException notAttached) {
            return "";
        }
    }

    /// Runs a program, and returns its standard output and standard error.
    private static String run(String... command) throws IOException {
        var builder =
                new ProcessBuilder(new ArrayList<>(List.of(command))).redirectErrorStream(true);
        // Looks for the program in the sbin directories first, since the caller's PATH may lack
        // them.
        Subprocess.find(command[0], "/usr/sbin:/sbin")
                .ifPresent(program -> builder.command().set(0, program.toString()));
        try {
            return Subprocess.start(builder)
                    .leavingDaemons()
                    .await(Duration.ofSeconds(TIMEOUT_SECONDS))
                    .output();
        } catch (TimeoutException e) {
            throw new IOException(command[0] + " did not end", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(command[0] + " was interrupted", e);
        }
    }
}
