package dev.pileus.desktop.networks;

import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// The content of one tab of a network's page. It is computed in the background, and drawn again
/// only if it differs.
///
/// @param stages the boxes above the table
/// @param columns complete the message keys of the headers
/// @param notes say why the table is empty or incomplete
record NetworkSheet(List<Remark> stages, List<String> columns, List<Row> rows, List<Phrase> notes) {
    /// One line of the table.
    ///
    /// @param mark follows the cells
    record Row(List<Phrase> cells, Optional<Remark> mark, List<RowAction> actions) {}

    /// A link that runs a registered action.
    record RowAction(String titleKey, String id, Subject subject) {}
}
