/**
 * The controllers of the pages and of the API. They read and translate; the other packages of {@code web} decide.
 */
@NullMarked
package io.quiesce.web.pages;

import org.jspecify.annotations.NullMarked;
