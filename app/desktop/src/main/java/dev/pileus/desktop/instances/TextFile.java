package dev.pileus.desktop.instances;

import dev.pileus.client.ClientException;
import dev.pileus.client.FileCalls;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.util.Optional;

/// Reads and writes small text files in an instance. The methods block during the transfer.
final class TextFile {
    /// The maximum size of an editable file, in bytes.
    private static final long LONGEST = 1 << 20;

    private TextFile() {}

    /// What a file contains, as far as the editor can tell.
    sealed interface Content {
        record Text(String text) implements Content {}

        /// The content of a file that cannot be edited as text, because it is larger than 1 MiB or
        /// not valid UTF-8.
        record NoText() implements Content {}
    }

    /// Reads a file; empty if it is larger than 1 MiB or not valid UTF-8.
    static Optional<String> read(FileCalls files, String path) throws IOException {
        var copy = Files.createTempFile("pileus-", ".txt");
        try {
            files.download(
                    files.follow(path),
                    copy,
                    done -> {
                        if (done > LONGEST) {
                            throw new TooLongException();
                        }
                    });
            return Optional.of(Files.readString(copy));
        } catch (TooLongException | CharacterCodingException noText) {
            return Optional.empty();
        } finally {
            Files.delete(copy);
        }
    }

    /// Writes a text unless the file's content differs from `before`.
    ///
    /// @return the current content if it differs; empty if the text was written
    static Optional<Content> replace(FileCalls files, String path, Content before, String text)
            throws IOException {
        var present = content(files, path);
        if (!present.equals(before)) {
            return Optional.of(present);
        }
        write(files, path, text);
        return Optional.empty();
    }

    /// Returns the current content, which is an empty text if the file is missing.
    private static Content content(FileCalls files, String path) throws IOException {
        try {
            return read(files, path).<Content>map(Content.Text::new).orElseGet(Content.NoText::new);
        } catch (ClientException refusal) {
            if (refusal.isNotFound()) {
                return new Content.Text("");
            }
            throw refusal;
        }
    }

    private static void write(FileCalls files, String path, String text) throws IOException {
        var copy = Files.createTempFile("pileus-", ".txt");
        try {
            Files.writeString(copy, text);
            files.upload(copy, files.follow(path), _ -> {});
        } finally {
            Files.delete(copy);
        }
    }

    private static final class TooLongException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
