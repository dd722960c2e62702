package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Arguments by which a data source or a resource reads a file of the machine, as the file functions do. */
final class FileReads implements ScanRule {
    private static final Map<String, Set<String>> PATHS = Map.ofEntries(
            Map.entry("data local_file", Set.of("filename")),
            Map.entry("data local_sensitive_file", Set.of("filename")),
            Map.entry("resource local_file", Set.of("source")),
            Map.entry("resource local_sensitive_file", Set.of("source")),
            Map.entry("data archive_file", Set.of("source_file", "source_dir")),
            Map.entry("resource archive_file", Set.of("source_file", "source_dir")),
            Map.entry("resource aws_s3_object", Set.of("source")),
            Map.entry("resource aws_s3_bucket_object", Set.of("source")),
            Map.entry("resource aws_lambda_function", Set.of("filename")),
            Map.entry("resource aws_lambda_layer_version", Set.of("filename")),
            Map.entry("resource google_storage_bucket_object", Set.of("source")),
            Map.entry("resource azurerm_storage_blob", Set.of("source")));

    @Override
    public void judge(Configuration all, Notes notes) {
        for (ConfigurationFile source : all.sources()) {
            for (Block block : source.objects()) {
                for (Attribute attribute : block.body().attributes()) {
                    if (reads(block, attribute) && !isOfTree(all, source, block, attribute.value())) {
                        notes.refuse(
                                "scan-file-read",
                                source.at(attribute.line()),
                                Place.quoted(block.label(0))
                                        + " reads a path that is computed or leads out of the repository.",
                                "Name the file by a literal path below the module, as \"${path.module}/files/NAME\", or elsewhere in the repository.");
                    }
                }
            }
        }
    }

    /** Whether an argument is a path that the provider reads. */
    static boolean reads(Block block, Attribute attribute) {
        return PATHS.getOrDefault(block.type() + " " + block.label(0), Set.of()).contains(attribute.name());
    }

    private static boolean isOfTree(Configuration all, ConfigurationFile source, Block reader, Expr path) {
        return (isArchive(path) && (reader.type().equals("resource") || isWrittenInside(all, source, path)))
                || TreeFile.of(path, all.policy().root(), Optional.of(source.folder()))
                        .isPresent();
    }

    /** A data source reads before review. The archive's output_path could name any file, and need never be written. */
    private static boolean isWrittenInside(Configuration all, ConfigurationFile source, Expr archive) {
        String address = String.join(".", ((Expr.Reference) archive).names());
        List<Block> meant = all.sources().stream()
                .filter(file -> file.folder().equals(source.folder()))
                .flatMap(file -> file.objects().stream())
                .filter(block ->
                        address.equals(Declarations.address(block).replaceFirst("^resource\\.", "") + ".output_path"))
                .toList();
        return meant.stream()
                .allMatch(block -> block.body()
                        .attribute("output_path")
                        .flatMap(path -> TreeFile.of(path.value(), all.policy().root(), Optional.of(source.folder())))
                        .isPresent());
    }

    /** The archive that another block of the same files packs; what goes into it is judged there. */
    private static boolean isArchive(Expr path) {
        return path instanceof Expr.Reference reference
                && String.join(".", reference.names()).matches("(data\\.)?archive_file\\.[^.]+\\.output_path");
    }
}
