package dev.pileus.runtime.resources;

import dev.pileus.api.HostResources;
import dev.pileus.api.MemberState.SystemInfo;
import dev.pileus.domain.resources.ResourcesService.Host;
import dev.pileus.runtime.HostFiles;
import java.util.List;

/// Reports the hardware resources and load of a Linux host. Nothing is cached between calls.
public final class LinuxHardware implements Host {
    private final Processors processors;
    private final Memory memory;
    private final NetworkCards cards;
    private final BlockDevices disks;
    private final Firmware firmware;
    private final Load load;

    /// Creates a reader for the host that the given files describe.
    ///
    /// @param architecture as the kernel names it, such as `x86_64`
    public LinuxHardware(HostFiles files, String architecture) {
        processors = new Processors(files, architecture);
        memory = new Memory(files);
        cards = new NetworkCards(files);
        disks = new BlockDevices(files);
        firmware = new Firmware(files);
        load = new Load(files);
    }

    @Override
    public HostResources resources() {
        return new HostResources(
                processors.read(),
                memory.read(),
                new HostResources.Gpu(List.of(), 0),
                cards.read(),
                disks.read(),
                new HostResources.Usb(List.of(), 0),
                new HostResources.Pci(List.of(), 0),
                firmware.read(),
                load.averages());
    }

    @Override
    public SystemInfo load() {
        return load.read(memory.figures());
    }

    /// Reads the machine's DMI identification, and detects whether it is a container or a VM.
    private static final class Firmware {
        private static final String DMI = "sys/class/dmi/id/";

        private final HostFiles files;

        Firmware(HostFiles files) {
            this.files = files;
        }

        HostResources.Machine read() {
            return new HostResources.Machine(
                    dmi("product_uuid"),
                    dmi("sys_vendor"),
                    dmi("product_name"),
                    dmi("product_family"),
                    dmi("product_version"),
                    dmi("product_sku"),
                    dmi("product_serial"),
                    type());
        }

        private String type() {
            if (files.exists("run/systemd/container") || files.exists(".dockerenv")) {
                return "container";
            }
            var isGuest =
                    files.lines("proc/cpuinfo").stream()
                            .filter(line -> line.startsWith("flags"))
                            .anyMatch(line -> (line + " ").contains(" hypervisor "));
            return isGuest ? "virtual-machine" : "physical";
        }

        private String dmi(String name) {
            return files.text(DMI + name).orElse("");
        }
    }
}
