package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.server.http.ApiResponse;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;

/// Builds responses that download a file.
final class HostFile {
    private HostFile() {}

    /// Streams a host file up to its current length, since logs keep growing.
    static ApiResponse answer(Path file) {
        try {
            var length = Files.size(file);
            var headers =
                    headers(
                            file.getFileName().toString(),
                            length,
                            Files.getLastModifiedTime(file).toInstant());
            return new ApiResponse.Stream(
                    200,
                    headers,
                    output -> {
                        try (var content = FileChannel.open(file)) {
                            content.transferTo(0, length, Channels.newChannel(output));
                        }
                    });
        } catch (IOException e) {
            throw new ApiException(404, "Not Found");
        }
    }

    /// Returns the content headers of a download.
    static Map<String, String> headers(String name, long length, java.time.Instant modified) {
        var headers = new LinkedHashMap<String, String>();
        headers.put("Content-Type", "application/octet-stream");
        headers.put("Content-Length", Long.toString(length));
        headers.put("Content-Disposition", "inline;filename=" + quoted(name));
        headers.put(
                "Last-Modified",
                DateTimeFormatter.RFC_1123_DATE_TIME.format(modified.atOffset(ZoneOffset.UTC)));
        return headers;
    }

    /// Makes a file name safe for a header: quotes it if needed and replaces unsafe characters.
    private static String quoted(String name) {
        return name.matches("[A-Za-z0-9._-]+")
                ? name
                : "\"" + name.replaceAll("[^ -~]|[\"\\\\]", "_") + "\"";
    }
}
