package dev.pileus.base.tar;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Writes a tarball from chosen entries of another, which keep their content, holes and attributes.
/// Leaves both streams open. Not thread-safe.
public final class TarRewriter {
    private static final String SPARSE_NAME = SparseMap.KEY + "name";
    private static final String XATTR = "SCHILY.xattr.";

    private final ByteArrayOutputStream headers = new ByteArrayOutputStream();
    private final OutputStream output;
    private final Tee tee;
    private final TarReader tar;

    /// The header of the last text, which lends its mode, owner and time to added ones.
    private TarHeader template = new TarHeader("");

    public TarRewriter(InputStream input, OutputStream output) {
        this.output = output;
        this.tee = new Tee(input);
        this.tar = new TarReader(tee);
    }

    /// Returns the next entry, and drops the current one unless it was copied.
    ///
    /// @throws IOException also if the tarball is cut off or malformed
    public Optional<TarEntry> next() throws IOException {
        tar.finishEntry();
        headers.reset();
        tee.copy = headers;
        var entry = tar.next();
        tee.copy = OutputStream.nullOutputStream();
        return entry;
    }

    /// Copies the current entry byte for byte.
    public void copy() throws IOException {
        headers.writeTo(output);
        copyContent();
    }

    /// Returns the extended attributes of the current entry, in the encoding of [TarEntry].
    public Map<String, String> attributes() {
        var attributes = new HashMap<String, String>();
        for (var record : tar.records().all()) {
            if (record.getKey().startsWith(XATTR)) {
                attributes.put(record.getKey().substring(XATTR.length()), record.getValue());
            }
        }
        return attributes;
    }

    /// Copies the current entry under other names, and with further extended attributes.
    public void copyAs(String name, String linkName, Map<String, String> added) throws IOException {
        var nameKey = tar.records().get(SPARSE_NAME).isPresent() ? SPARSE_NAME : "path";
        var records = new StringBuilder(PaxRecords.format(nameKey, name));
        if (!linkName.isEmpty()) {
            records.append(PaxRecords.format("linkpath", linkName));
        }
        added.forEach((key, value) -> records.append(PaxRecords.format(XATTR + key, value)));
        tar.records().all().stream()
                .filter(one -> !isName(one))
                .forEach(one -> records.append(PaxRecords.format(one.getKey(), one.getValue())));
        write(tar.header().derive('x', records.length()) + TarHeader.padded(records.toString()));
        write(withoutExtensions(headers.toString(StandardCharsets.ISO_8859_1)));
        copyContent();
    }

    private static boolean isName(Map.Entry<String, String> record) {
        var key = record.getKey();
        return key.equals("path") || key.equals("linkpath") || key.equals(SPARSE_NAME);
    }

    /// Returns an entry's own header, with the map of a sparse file.
    private static String withoutExtensions(String blocks) throws IOException {
        for (int at = 0; ; ) {
            var header = new TarHeader(blocks.substring(at, at + TarHeader.BLOCK));
            if ("LKxg".indexOf(header.type()) < 0) {
                return blocks.substring(at);
            }
            at += TarHeader.BLOCK + (int) header.size() + TarHeader.padding(header.size());
        }
    }

    private void copyContent() throws IOException {
        tee.copy = output;
        tar.finishEntry();
    }

    /// Reads the current entry as UTF-8, instead of copying it.
    public String text(TarEntry current) throws IOException {
        template = tar.header();
        return TarEditor.text(tar, current);
    }

    /// Adds a file with the mode, owner and time of the last [#text].
    ///
    /// @param name shorter than 100 bytes
    public void add(String name, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        write(template.derive(name, '0', bytes.length));
        output.write(bytes);
        output.write(new byte[TarHeader.padding(bytes.length)]);
    }

    /// Writes the end-of-archive marker.
    public void finish() throws IOException {
        output.write(new byte[2 * TarHeader.BLOCK]);
    }

    private void write(String bytes) throws IOException {
        output.write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Copies the blocks that a [TarReader] reads.
    private static final class Tee extends FilterInputStream {
        private OutputStream copy = OutputStream.nullOutputStream();

        Tee(InputStream input) {
            super(input);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            copy.write(buffer, offset, Math.max(0, count));
            return count;
        }
    }
}
