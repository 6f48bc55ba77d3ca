package dev.pileus.desktop.theme;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FileDialogsTest {
    @Test
    void aDialogIsTitledLikeItsButton() {
        assertThat(FileDialogs.suggesting("Save plan…", "plan.yaml").getTitle())
                .isEqualTo("Save plan");
        assertThat(FileDialogs.folder("Download…").getTitle()).isEqualTo("Download");
    }
}
