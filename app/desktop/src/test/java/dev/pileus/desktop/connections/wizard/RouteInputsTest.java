package dev.pileus.desktop.connections.wizard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.connections.Route;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteInputsTest {
    private final RouteInputs inputs = new RouteInputs();

    @Test
    void leavesTheSavedRouteUnlessItWasShownAndChanged() {
        assertThat(inputs.chosen()).isEmpty();

        inputs.show(Route.DIRECT);
        inputs.kind.set(RouteInputs.Kind.USUAL);

        assertThat(inputs.chosen()).contains(Route.ENVIRONMENT);
    }

    @Test
    void hidesAndKeepsThePasswordOfAProxy() {
        var route = Route.parse("http://me:secret@proxy:3128");

        inputs.show(route);

        assertThat(inputs.proxy.get()).isEqualTo("http://proxy:3128");
        assertThat(inputs.chosen()).contains(route);
    }

    @ParameterizedTest
    @CsvSource({
        "BASTION,'',false",
        "BASTION,-p 22 gate,false",
        "BASTION,ssh://me@gate:22,true",
        "BASTION,gate,true",
        "PROXY,'',false",
        "PROXY,ftp://proxy,false",
        "PROXY,proxy:3128,true"
    })
    void checksWhatIsTyped(RouteInputs.Kind kind, String text, boolean complete) {
        inputs.kind.set(kind);
        inputs.proxy.set(text);
        inputs.bastion.set(text);

        assertThat(inputs.isComplete()).isEqualTo(complete);
    }
}
