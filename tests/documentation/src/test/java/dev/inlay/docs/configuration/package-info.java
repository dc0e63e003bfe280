@NullMarked
package dev.inlay.docs.configuration;

import org.jspecify.annotations.NullMarked;
