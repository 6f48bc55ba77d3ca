package dev.pileus.client;

import dev.pileus.api.Envelope;
import dev.pileus.api.Json;
import dev.pileus.api.LimitedParser;
import dev.pileus.base.LimitedInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import okhttp3.Response;
import okio.Buffer;
import okio.ForwardingSource;
import okio.Okio;
import okio.Source;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;

/// Turns an HTTP response into an [Answer] or a list; throws [ClientException] if it is neither.
final class AnswerReader {
    /// Maximum size in bytes of a response that is buffered in memory.
    static final long LIMIT = 64L << 20;

    /// Maximum size in bytes of a streamed list. An instance of Incus takes 3 to 4 kB.
    private static final long LIST_LIMIT = 256L << 20;

    private static final int HTTP_FORBIDDEN = 403;
    private static final int HTTP_SERVER_ERROR = 500;

    private final Endpoint endpoint;
    private final ApiRequest request;

    AnswerReader(Endpoint endpoint, ApiRequest request) {
        this.endpoint = endpoint;
        this.request = request;
    }

    Answer read(Response response) throws IOException {
        var json = new Buffer();
        var envelope = envelope(response, json);
        check(response, envelope);
        var etag = response.header("ETag");
        return new Answer(endpoint, request, envelope.isAsync(), json, etag == null ? "" : etag);
    }

    /// Deserializes a list as it arrives, without buffering the response.
    <T> List<T> read(Response response, ListReader<T> list) throws IOException {
        if (!response.isSuccessful()) {
            return read(response).listOf(list.shape());
        }
        var body = new LimitedInput(response.body().byteStream(), LIST_LIMIT);
        try (var parser = new LimitedParser(Json.mapper().createParser(body))) {
            var head = new HashMap<String, String>();
            List<T> elements = List.of();
            parser.nextToken();
            for (var name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                switch (name) {
                    case "metadata" ->
                            elements =
                                    "error".equals(head.get("type"))
                                            ? List.of()
                                            : list.read(parser);
                    case "type", "error", "error_code" -> head.put(name, parser.getValueAsString());
                    default -> {}
                }
                parser.skipChildren();
            }
            check(response, Json.mapper().convertValue(head, Head.class).envelope());
            return elements;
        } catch (JacksonIOException e) {
            throw broken(e);
        } catch (StreamReadException e) {
            throw failed(withoutEnvelope(response, "no JSON envelope"), e);
        } catch (JacksonException e) {
            throw failed(Faults.ofJson(e), e);
        }
    }

    /// Explains the failure of a websocket.
    ///
    /// @param response the answer to the handshake, if that was refused
    ClientException explainWebSocket(Throwable fault, @Nullable Response response) {
        if (response == null) {
            return fault instanceof IOException e
                    ? failed(Faults.explain(e, endpoint, CallProgress.connected()), e)
                    : failed(new Failure.ConnectionLost(Faults.text(fault)), fault);
        }
        try {
            read(response);
            return failed(new Failure.NotAServer("no websocket"), fault);
        } catch (ClientException e) {
            return e;
        } catch (IOException e) {
            return failed(new Failure.ConnectionLost(Faults.text(e)), e);
        }
    }

    private void check(Response response, Envelope envelope) {
        if (envelope.isError()) {
            var status = envelope.errorCode() == 0 ? response.code() : envelope.errorCode();
            throw failed(refusal(status, envelope.error()), null);
        }
        if (!envelope.isSync() && !envelope.isAsync()) {
            throw failed(withoutEnvelope(response, "JSON of another kind"), null);
        }
    }

    /// The envelope fields that indicate success or failure; the metadata is skipped.
    private record Head(String type, int errorCode, String error) {
        Envelope envelope() {
            return new Envelope(type, "", 0, "", errorCode, error, null);
        }
    }

    /// Parses the type and error fields of a response's JSON envelope, skipping its metadata.
    /// Copies the whole response body into `json`, so that the metadata can be read later.
    private Envelope envelope(Response response, Buffer json) throws IOException {
        try (InputStream body = new LimitedInput(copying(response.body().source(), json), LIMIT)) {
            var head = Json.mapper().readValue(body, Head.class);
            if (head == null) {
                throw failed(withoutEnvelope(response, "an empty answer"), null);
            }
            return head.envelope();
        } catch (JacksonIOException e) {
            throw broken(e);
        } catch (JacksonException e) {
            throw failed(withoutEnvelope(response, "no JSON envelope"), e);
        }
    }

    private static InputStream copying(Source source, Buffer copy) {
        var tee =
                new ForwardingSource(source) {
                    @Override
                    public long read(Buffer sink, long wanted) throws IOException {
                        long count = super.read(sink, wanted);
                        if (count > 0) {
                            sink.copyTo(copy.outputStream(), sink.size() - count, count);
                        }
                        return count;
                    }
                };
        return Okio.buffer(tee).inputStream();
    }

    /// Unwraps the I/O error behind a Jackson exception; throws instead if the size limit was
    /// exceeded.
    private IOException broken(JacksonIOException e) {
        var cause = e.getCause();
        if (cause instanceof LimitedInput.LimitException tooLarge) {
            throw failed(Faults.tooLarge(tooLarge), e);
        }
        return cause == null ? new IOException(e) : cause;
    }

    /// Classifies an error response. Only 403 with "not authorized" means an untrusted client:
    /// servers also use 403 for other reasons, such as an evacuated member.
    private static Failure refusal(int status, String text) {
        var stranger =
                status == HTTP_FORBIDDEN
                        && text.toLowerCase(Locale.ROOT).startsWith("not authorized");
        return stranger ? new Failure.NotTrusted(text) : new Failure.Refused(status, text);
    }

    /// Classifies a response without the API's envelope. A gateway, such as a reverse proxy, sends
    /// its own 5xx page when it loses the server's answer, so a change may have taken effect.
    private Failure withoutEnvelope(Response response, String what) {
        if (!request.isReading() && response.code() >= HTTP_SERVER_ERROR) {
            return new Failure.ConnectionLost("HTTP " + response.code());
        }
        var type = response.header("Content-Type");
        return new Failure.NotAServer(
                what + ", HTTP " + response.code() + (type == null ? "" : ", " + type));
    }

    private ClientException failed(Failure failure, @Nullable Throwable cause) {
        return new ClientException(failure, endpoint, request.toString(), cause);
    }
}
