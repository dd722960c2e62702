package dev.holdpoint.review.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogFilesTest {
    @Test
    void the_built_in_catalog_is_sound_and_knows_what_people_lose_most() {
        Catalog catalog = CatalogFiles.load();
        assertThat(catalog.facts("aws_db_instance", "aws_db_instance.x").holds())
                .isEqualTo(Holds.DATA);
        assertThat(catalog.facts("terraform_data", "terraform_data.x").holds()).isEqualTo(Holds.NOTHING);
        assertThat(catalog.facts("no_such_type", "no_such_type.x").known()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: {holds: data, colour: red}",
                "a: {holds: everything}",
                "a: {identity: [x]}",
                "a: {holds: data, replace: sometimes}",
                "a: {holds: data, protections: {p: {safe: increasing}}}",
                "a: {holds: data, protections: {p: {save: x}}}",
                "a: {holds: nothing, protects: {holds: data}}",
                "a: {holds: data, exposures: {p: {safe: x}}}",
                "a: {holds: data, exposures: {p: {}}}",
                "a: {holds: data, credential: maybe}",
                "a: {holds: network, doors: [{in: x}]}",
                "a: {holds: routing, restore: nothing}",
                "a: {holds: unknown}",
                "a: {holds: compute, where: {p: {x: everything}}}",
                "a: {holds: network, doors: [{sources: x, from: y}]}",
                "a: {hold: data}",
                "a: {holds: data, identity: ~}",
                "a: {holds: data, protections: {p: {safe: x, floor: 1}}}",
                "a: data",
            })
    void an_unknown_field_or_word_is_a_mistake_for_the_build_and_in_an_editor(String yaml) throws IOException {
        assertThatThrownBy(() -> CatalogBuild.read(yaml.getBytes(StandardCharsets.UTF_8), "x.yaml"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(EditorSchema.complaints(EditorSchema.YAML.readTree(yaml))).isNotEmpty();
    }
}
