package dev.pileus.desktop.views;

import dev.pileus.api.Operation;
import dev.pileus.desktop.activity.WorkTexts;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.forecast.status.States;
import java.util.List;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// The operations of all members, tokens included, in the columns of `incus operation list`.
final class OperationTable implements TableDefinition<Operation> {
    @Override
    public View.Place place() {
        return View.Place.OPERATIONS;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignP.PROGRESS_CLOCK;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.OPERATIONS;
    }

    @Override
    public List<Column<Operation>> columns() {
        return List.of(
                Column.<Operation>word(
                                "description",
                                one -> WorkTexts.title(OperationWork.of(one)),
                                Operation::description)
                        .dotted(States::tone),
                Column.word("status", States::name, Operation::status),
                Column.of("class", Operation::operationClass),
                Column.of("location", Operation::location),
                Column.moment("created", Operation::createdAt),
                Column.of("progress", Operation::progress),
                Column.of("error", Operation::err),
                Column.of("id", Operation::id).code().spare());
    }

    @Override
    public List<String> dispensable() {
        return List.of("id", "class", "created", "location", "progress");
    }

    @Override
    public String filter() {
        return "status:running location:node1";
    }

    @Override
    public List<Operation> rows(ClusterImage image) {
        return image.operations();
    }

    @Override
    public Entity entity(Operation row) {
        return new Entity.Operation(row.id());
    }

    /// Counts unfinished operations as the activity pane does: without tokens, which only wait to
    /// be used.
    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(
                image.operations().stream()
                        .filter(one -> !one.isFinished())
                        .filter(one -> !one.operationClass().equals(Operation.CLASS_TOKEN))
                        .count());
    }
}
