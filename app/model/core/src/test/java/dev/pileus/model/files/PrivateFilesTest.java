package dev.pileus.model.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {
    private static final Account OWNER = new Account("PC\\aiko");

    private record Account(String getName) implements UserPrincipal {}

    @Test
    void replacesAFileAndLeavesNothingElse(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("token"), "old");

        PrivateFiles.check(folder);
        PrivateFiles.write(file, "new");

        assertThat(file).hasContent("new");
        assertThat(folder.toFile().list()).containsExactly("token");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aReadableFileIsExposedUnlessAFolderAboveItIsClosed() throws IOException {
        var folder = Files.createTempDirectory(Path.of("/tmp"), "pileus-open-");
        var file = Files.createFile(folder.resolve("key"));
        try {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
            PrivateFiles.protect(file);

            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            assertThatThrownBy(() -> PrivateFiles.protect(file))
                    .isInstanceOf(PrivateFiles.ExposedException.class);

            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            PrivateFiles.protect(file);
        } finally {
            Files.delete(file);
            Files.delete(folder);
        }
    }

    @Test
    void anAclOfWindowsMayAdmitOnlyTheOwnerAndTheSystem() {
        assertThat(admitsOthers("NT AUTHORITY\\SYSTEM", AclEntryPermission.READ_DATA)).isFalse();
        assertThat(admitsOthers("\\Everyone", AclEntryPermission.READ_ATTRIBUTES)).isFalse();
        assertThat(admitsOthers("\\Everyone", AclEntryPermission.READ_DATA)).isTrue();
        assertThat(PrivateFiles.admitsOthers(List.of(), OWNER)).isTrue();
    }

    private static boolean admitsOthers(String name, AclEntryPermission permission) {
        var allow = AclEntry.newBuilder().setType(AclEntryType.ALLOW);
        return PrivateFiles.admitsOthers(
                List.of(
                        allow.setPrincipal(OWNER)
                                .setPermissions(AclEntryPermission.values())
                                .build(),
                        allow.setPrincipal(new Account(name)).setPermissions(permission).build()),
                OWNER);
    }
}
