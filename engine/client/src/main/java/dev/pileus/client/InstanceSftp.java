package dev.pileus.client;

import dev.pileus.client.sftp.FileAttributes;
import dev.pileus.client.sftp.FileOverwrite;
import dev.pileus.client.sftp.SftpClient;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.Objects;
import java.util.function.Consumer;

/// `/1.0/instances/NAME/sftp`, for [FileCalls]. Each call has its own connection.
record InstanceSftp(Calls calls, String project, String instance) {
    /// Returns false if SFTP fails; the subsequent read reports the error.
    boolean isSpecial(String path) {
        try {
            return !converse(socket -> new SftpClient(socket).isRegularFile(path));
        } catch (ClientException unknown) {
            return false;
        }
    }

    /// Refuses a setuid or setgid program, since writing clears these bits and older servers cannot
    /// set them again.
    void overwrite(String path, FileOverwrite overwrite) {
        converse(socket -> {
            var sftp = new SftpClient(socket);
            if ((sftp.lstat(path).map(FileAttributes::mode).orElse(0)
                            & FileAttributes.SETUID_SETGID)
                    != 0) {
                throw new SftpClient.RefusedException(
                        path + " would lose its setuid or setgid bit");
            }
            overwrite.run(sftp);
            return true;
        });
    }

    void open(Consumer<Socket> session) {
        converse(socket -> {
            try {
                session.accept(socket);
                return true;
            } catch (UncheckedIOException failure) {
                throw Objects.requireNonNull(failure.getCause());
            }
        });
    }

    private boolean converse(Transfer.Conversation conversation) {
        var request = ApiRequest.of("GET", "instances", instance, "sftp").query("project", project);
        return new Transfer(calls, request).upgrade("sftp", conversation);
    }
}
