package com.example.notes;

import org.springframework.test.context.TestPropertySource;

/** The same slice, where the version of the defaults puts jobs into transactions. */
@TestPropertySource(properties = "inlay.defaults=2", inheritProperties = false)
class NoteSliceWithNewDefaultsTests extends NoteSliceTests {}
