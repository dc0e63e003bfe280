/** An application as users write it, so without annotations for null. */
@NullUnmarked
package com.example.notes;

import org.jspecify.annotations.NullUnmarked;
