/** The application of the stored tasks, in a package in which the starter finds no actors or workflows. */
@NullMarked
package dev.inlay.formats.tasks;

import org.jspecify.annotations.NullMarked;
