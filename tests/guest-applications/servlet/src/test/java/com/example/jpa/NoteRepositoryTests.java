package com.example.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;

@DataJpaTest
class NoteRepositoryTests {

    @Autowired
    private NoteRepository notes;

    @Test
    void findsNotesByPartOfTheTitle() {
        notes.save(new Note("Buy bread"));

        assertThat(notes.findByTitleContaining("bread")).hasSize(1);
    }
}
