package dev.pileus.desktop.settings;

import dev.pileus.api.MemberRole;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.forecast.status.DatabaseClients;
import dev.pileus.model.settings.RoleLimitForecast;
import dev.pileus.model.settings.RoleLimitForecast.MemberForecast;
import dev.pileus.model.settings.SettingRisks;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NaturalOrder;
import java.util.Comparator;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.GridPane;

/// Draws each member's database role before and after the edited voter and stand-by limits apply.
final class RoleGrid {

    private static final int MOST_ROWS = 16;
    private static final List<Integer> WIDTHS = List.of(28, 28, 44);

    private RoleGrid() {}

    /// What the grid shows.
    ///
    /// @param clients the members that are kept out of the database
    record Roles(RoleLimitForecast forecast, List<String> clients) {
        static Roles of(SettingRisks risks) {
            return new Roles(risks.roles(), DatabaseClients.in(risks.image()));
        }
    }

    static List<Node> of(Roles roles, Messages messages) {
        var forecast = roles.forecast();
        if (forecast.members().isEmpty()) {
            return List.of();
        }
        var grid = Widgets.divided(new GridPane(12, 9), WIDTHS);
        grid.addRow(
                0,
                Widgets.uncut(messages.text("settings.roles.member"), "settings-column"),
                Widgets.uncut(messages.text("settings.roles.now"), "settings-column"),
                Widgets.uncut(messages.text("settings.roles.afterwards"), "settings-column"));
        forecast.members().stream()
                .sorted(
                        Comparator.comparing(MemberForecast::now)
                                .thenComparing(MemberForecast::name, NaturalOrder.IGNORING_CASE))
                .limit(MOST_ROWS)
                .forEach(member -> grid.addRow(grid.getRowCount(), row(member, roles, messages)));
        int omitted = forecast.members().size() - MOST_ROWS;
        return omitted > 0
                ? List.of(
                        grid,
                        Widgets.uncut(messages.text("settings.roles.more", omitted), "quiet-text"))
                : List.of(grid);
    }

    private static Node[] row(MemberForecast member, Roles roles, Messages messages) {
        var now =
                roles.clients().contains(member.name())
                        ? MemberRole.DATABASE_CLIENT
                        : messages.text(member.now().title());
        return new Node[] {
            Widgets.uncut(member.name(), "settings-name"),
            member.answers()
                    ? Widgets.uncut(now, "settings-cell")
                    : Widgets.uncut(
                            messages.text("settings.roles.silent", now), "settings-cell", "silent"),
            Widgets.uncut(
                    member.isUnchanged() ? now : messages.text(member.afterwards()),
                    "settings-cell",
                    member.isUnchanged() ? "same" : "changed")
        };
    }
}
