@NullMarked
package dev.inlay.spring.web;

import org.jspecify.annotations.NullMarked;
