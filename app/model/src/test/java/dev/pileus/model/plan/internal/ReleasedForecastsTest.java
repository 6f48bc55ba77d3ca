package dev.pileus.model.plan.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.internal.forecast.start.MaintenanceForecast;
import dev.pileus.model.internal.state.ApartRules;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.plan.Caution;
import dev.pileus.model.plan.Doubt;
import dev.pileus.model.plan.EvacuationMode;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.plan.Guest;
import dev.pileus.model.plan.Scene;
import dev.pileus.model.plan.Software;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.store.UnreadPart;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasedForecastsTest {
    private final MaintenanceForecast<EvacuationPlan> forecast =
            Forecaster.INSTANCE.evacuation(
                    Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                            .add(Guest.running("db1").with(ApartRules.KEY, "db"))
                            .add(Guest.running("db2").with(ApartRules.KEY, "db"))
                            .image(),
                    "m1",
                    EvacuationMode.AUTOMATIC,
                    "");

    @Test
    void aReleasedPlanHoldsItsWholeForecast() {
        assertThat(forecast.moves()).hasSize(2);
        assertThat(forecast.shutdowns()).hasSize(2);
        assertThat(forecast.sharing()).isNotEmpty();
        assertThat(ReleasedForecasts.decode(ReleasedForecasts.encode(forecast)))
                .isEqualTo(forecast);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Moves first: {",
                "Moves first: {}",
                "Moves first: null",
                "Start at risk: []"
            })
    void anUnreadableValueBlocksThePlan(String reason) {
        var plan = forecast.plan();
        var doubt = new Doubt.Unread(new UnreadPart(UnreadPart.Part.INSTANCES, reason));
        var damaged =
                new EvacuationPlan(
                        plan.member(),
                        plan.mode(),
                        plan.instances(),
                        plan.counts(),
                        plan.quorum(),
                        List.of(new Caution.Uncertain(List.of(doubt))),
                        plan.steps(),
                        List.of());

        assertThat(new MaintenancePlan(damaged, new StockCommands(Product.INCUS, "")).obstacles())
                .hasSize(1);
    }
}
