/** Opens the application of {@code dev.inlay.formats.bakery} with all its data in its own database. */
@NullMarked
package com.example.bakery;

import org.jspecify.annotations.NullMarked;
