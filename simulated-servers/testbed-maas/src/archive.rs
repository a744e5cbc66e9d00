//! Writes valid archives, with headers and checksums but without compression.

fn append_crc32(mut bytes: Vec<u8>) -> Vec<u8> {
    let crc = crc32fast::hash(&bytes);
    bytes.extend(crc.to_le_bytes());
    bytes
}

/// The header of a file in a tar archive.
fn tar_header(name: &str, size: usize) -> [u8; 512] {
    let mut header = [0; 512];
    let mut put = |at: usize, text: &[u8]| header[at..at + text.len()].copy_from_slice(text);
    put(0, &name.as_bytes()[..name.len().min(100)]);
    for (at, text) in [
        (100, "0000644"),
        (108, "0000000"),
        (116, "0000000"),
        (124, &format!("{size:011o}")),
        (136, "00000000000"),
    ] {
        put(at, text.as_bytes());
    }
    put(148, b"        0ustar\x0000");
    let sum: u32 = header.iter().map(|byte| u32::from(*byte)).sum();
    header[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
    header
}

/// Encodes a number as an xz variable-length integer.
fn encode_xz_varint(mut number: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number >= 0x80 {
        bytes.push((number & 0x7f) as u8 | 0x80);
        number >>= 7;
    }
    bytes.push((number & 0x7f) as u8);
    bytes
}

fn pad_to_four_bytes(mut bytes: Vec<u8>) -> Vec<u8> {
    bytes.resize(bytes.len().next_multiple_of(4), 0);
    bytes
}

/// Builds a `.tar.xz` archive from pairs of file name and content.
pub(crate) fn tar_xz<'c>(files: impl Iterator<Item = (String, &'c [u8])>) -> Vec<u8> {
    let mut tar = Vec::new();
    for (name, content) in files {
        tar.extend(tar_header(&name, content.len()));
        tar.extend(content);
        tar.resize(tar.len().next_multiple_of(512), 0);
    }
    tar.extend([0; 1024]);

    let no_check = [0, 0];
    let mut xz = [b"\xfd7zXZ\0".as_slice(), &append_crc32(no_check.to_vec())].concat();

    // An eight-byte block header, with LZMA2 as the only filter.
    let mut block = append_crc32(vec![2, 0, 0x21, 1, 0x16, 0, 0, 0]);
    for (index, chunk) in tar.chunks(0x1_0000).enumerate() {
        let length = u16::try_from(chunk.len() - 1).unwrap_or(u16::MAX);
        block.push(if index == 0 { 1 } else { 2 });
        block.extend(length.to_be_bytes());
        block.extend(chunk);
    }
    block.push(0);

    let index = [
        vec![0, 1],
        encode_xz_varint(block.len()),
        encode_xz_varint(tar.len()),
    ]
    .concat();
    let index = append_crc32(pad_to_four_bytes(index));
    xz.extend(pad_to_four_bytes(block));
    let size = u32::try_from(index.len() / 4 - 1).unwrap_or(u32::MAX);
    xz.extend(&index);

    let footer = [size.to_le_bytes().as_slice(), &no_check].concat();
    xz.extend(crc32fast::hash(&footer).to_le_bytes());
    xz.extend(footer);
    xz.extend(b"YZ");
    xz
}

/// Builds a `.tar.gz` archive that contains one file.
#[must_use]
pub fn tar_gz(name: &str, content: &[u8]) -> Vec<u8> {
    let mut tar = tar_header(name, content.len()).to_vec();
    tar.extend(content);
    tar.resize(tar.len().next_multiple_of(512) + 1024, 0);
    let mut gz = vec![0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255];
    let last = tar.chunks(0xffff).count() - 1;
    for (index, chunk) in tar.chunks(0xffff).enumerate() {
        let length = u16::try_from(chunk.len()).unwrap_or(u16::MAX);
        gz.push(u8::from(index == last));
        gz.extend(length.to_le_bytes());
        gz.extend((!length).to_le_bytes());
        gz.extend(chunk);
    }
    gz.extend(crc32fast::hash(&tar).to_le_bytes());
    gz.extend(u32::try_from(tar.len()).unwrap_or(u32::MAX).to_le_bytes());
    gz
}
