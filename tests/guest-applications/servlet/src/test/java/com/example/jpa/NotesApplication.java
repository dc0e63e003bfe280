package com.example.jpa;

import jakarta.validation.Valid;
import java.util.List;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Stores notes in a database with JPA. */
@SpringBootApplication(
        exclude = {ServletWebSecurityAutoConfiguration.class, ManagementWebSecurityAutoConfiguration.class})
public class NotesApplication {

    @RestController
    static class Notes {

        private final NoteRepository notes;

        Notes(NoteRepository notes) {
            this.notes = notes;
        }

        @PostMapping("/notes")
        Long add(@Valid @RequestBody Note note) {
            return notes.save(note).getId();
        }

        @GetMapping("/notes")
        List<Note> find(@RequestParam String title) {
            return notes.findByTitleContaining(title);
        }
    }
}
