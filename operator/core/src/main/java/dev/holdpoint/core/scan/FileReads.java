package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Arguments by which a data source or a resource reads a file of the machine, as the file functions do. */
final class FileReads implements ScanRule {
    private static final Map<String, Set<String>> PATHS = Map.ofEntries(
            Map.entry("data local_file", Set.of("filename")),
            Map.entry("data local_sensitive_file", Set.of("filename")),
            Map.entry("data sops_file", Set.of("source_file")),
            Map.entry("ephemeral sops_file", Set.of("source_file")),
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
                    if (isComputed(block, attribute, all.policy().root(), source.folder(), objects(all, source))) {
                        note(all.policy(), source, block, attribute, notes);
                    }
                }
            }
        }
    }

    /** Whether an argument is a path that the provider reads. */
    static boolean reads(Block block, Attribute attribute) {
        return PATHS.getOrDefault(block.type() + " " + block.label(0), Set.of()).contains(attribute.name());
    }

    private static void note(ScanPolicy policy, ConfigurationFile source, Block block, Attribute path, Notes notes) {
        String rule = "scan-file-read";
        String saw = Place.quoted(block.label(0)) + " reads a path that is computed or leads out of the repository.";
        String remedy =
                "Name the file by a literal path below the module, as \"${path.module}/files/NAME\", or elsewhere in the repository.";
        if (TreeFile.leaves(path.value(), policy.root(), Optional.of(source.folder()))) {
            notes.refuse(rule, source.at(path.line()), saw, remedy);
        } else {
            notes.capability(policy, rule, source.at(path.line()), saw, remedy);
        }
    }

    private static Supplier<Stream<Block>> objects(Configuration all, ConfigurationFile source) {
        return () -> all.sources().stream()
                .filter(file -> file.folder().equals(source.folder()))
                .flatMap(file -> file.objects().stream());
    }

    /**
     * Whether an argument reads a path that is not known to be in the repository.
     *
     * @param neighbours the blocks of the reader's module
     */
    static boolean isComputed(
            Block reader, Attribute attribute, String root, String folder, Supplier<Stream<Block>> neighbours) {
        Expr path = attribute.value();
        return reads(reader, attribute)
                && TreeFile.of(path, root, Optional.of(folder)).isEmpty()
                && !(isArchive(path)
                        && (reader.type().equals("resource") || isWrittenInside(path, root, folder, neighbours.get())));
    }

    /** A data source reads before review. The archive's output_path could name any file, and need never be written. */
    private static boolean isWrittenInside(Expr archive, String root, String folder, Stream<Block> neighbours) {
        String address = String.join(".", ((Expr.Reference) archive).names());
        return neighbours
                .filter(block ->
                        address.equals(Declarations.address(block).replaceFirst("^resource\\.", "") + ".output_path"))
                .allMatch(block -> block.body()
                        .attribute("output_path")
                        .flatMap(path -> TreeFile.of(path.value(), root, Optional.of(folder)))
                        .isPresent());
    }

    /** The archive that another block of the same files packs; what goes into it is judged there. */
    private static boolean isArchive(Expr path) {
        return path instanceof Expr.Reference && archive(path).isPresent();
    }

    /** The address of the archive, if a path is the {@code output_path} of one or of one of its instances. */
    static Optional<String> archive(Expr path) {
        String address = path instanceof Expr.Text ? "" : Moves.address(path);
        return address.matches("(data\\.)?archive_file\\.[^.]+\\.output_path")
                ? Optional.of(address.substring(0, address.lastIndexOf('.')))
                : Optional.empty();
    }
}
