package dev.pileus.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.bench.Results.Unit;
import dev.pileus.bench.SocketRequests.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RatesTest {
    @Test
    void dividesOurFiguresByThoseOfIncus() {
        var results = new Results();
        results.add(Rates.READS, "Pileus", Unit.PER_SECOND, 30);
        results.add(Rates.READS, "Incus 7.0.2", Unit.PER_SECOND, 120);
        results.add(Rates.IDLE, "Pileus", Unit.PERCENT, 1);
        assertThat(results.ratios("Pileus", "Incus"))
                .isEqualTo("Pileus : Incus  0.25  GET /1.0, 1 client\n");
    }

    @Test
    void findsTheEndOfEachResponse() throws IOException {
        var responses =
                "HTTP/1.1 200 OK\r\nEtag: e1\r\nTransfer-Encoding: chunked\r\n\r\na\r\n0123\n56789\r\n0\r\n\r\n"
                        + "HTTP/1.1 412 Precondition Failed\r\nContent-Length: 2\r\n\r\n{}";
        var in = new ByteArrayInputStream(responses.getBytes(StandardCharsets.UTF_8));
        assertThat(SocketRequests.response(in)).isEqualTo(new Response(200, "e1", "0123\n56789"));
        assertThat(SocketRequests.response(in)).isEqualTo(new Response(412, "", "{}"));
        assertThat(in.available()).isZero();
    }
}
