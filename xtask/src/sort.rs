//! Sorts the functions of a WebAssembly module by similarity, so that the module compresses better.
//!
//! wasm-bindgen orders functions by size. Many functions have similar code, such as the copies of a generic function, but
//! gzip finds a repetition only within 32 kB. The code of each function stays the same.

use std::convert::Infallible;
use std::error::Error;

use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

/// Functions are compared by their byte sequences of this length. Longer ones compress worse.
const SEQUENCE: usize = 6;
/// Sequences are hashed to this many bits. A module has about half a million different ones, so few of them collide.
const HASH_BITS: u32 = 21;
/// A sequence that so many functions have is near in any order, and following it would take most of the time.
const COMMON: usize = 100;
/// How much of a function's score remains after each step. It fades over about as many functions as gzip's window holds.
const FADING: f64 = 0.975;

/// The same module with similar functions next to each other.
pub fn sorted(module: &[u8]) -> Result<Vec<u8>, Box<dyn Error>> {
    let (imported, code) = functions_of(module)?;
    let bodies = by_similarity(&code);
    // Imported functions have the first indexes.
    let mut indexes: Vec<u32> = (0..).take(imported + bodies.len()).collect();
    for (new, &old) in (0..).skip(imported).zip(&bodies) {
        indexes[imported + old] = new;
    }
    let mut sorted = Module::new();
    Order { indexes, bodies }.parse_core_module(&mut sorted, Parser::new(0), module)?;
    Ok(sorted.finish())
}

/// How many functions a module imports, and the code of its own functions.
fn functions_of(module: &[u8]) -> wasmparser::Result<(usize, Vec<&[u8]>)> {
    let (mut imported, mut code) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => code.push(body.as_bytes()),
            _ => {}
        }
    }
    Ok((imported, code))
}

/// The positions of the functions. Each is the one that shares the most rare sequences with those just before it, for its size.
fn by_similarity(code: &[&[u8]]) -> Vec<usize> {
    let mut functions_with = vec![Vec::new(); 1 << HASH_BITS];
    let mut sequences_of = vec![Vec::new(); code.len()];
    for (function, bytes) in code.iter().enumerate() {
        for sequence in bytes.windows(SEQUENCE).map(hash) {
            if functions_with[sequence].last() != Some(&function) {
                functions_with[sequence].push(function);
                sequences_of[function].push(sequence);
            }
        }
    }
    let sizes: Vec<f64> = sequences_of
        .iter()
        .map(|all| (all.len() as f64 + 1.0).sqrt())
        .collect();
    let mut scores = vec![0.0_f64; code.len()];
    let mut left: Vec<usize> = (0..code.len()).collect();
    let mut order = Vec::new();
    while let Some(best) = (0..left.len()).max_by(|&a, &b| scores[left[a]].total_cmp(&scores[left[b]])) {
        let function = left.remove(best);
        order.push(function);
        for &other in &left {
            scores[other] *= FADING;
        }
        for &sequence in &sequences_of[function] {
            let sharing = &functions_with[sequence];
            if sharing.len() < COMMON {
                for &other in sharing {
                    scores[other] += 1.0 / (sharing.len() as f64 * sizes[other]);
                }
            }
        }
    }
    order
}

/// Fibonacci hashing.
fn hash(sequence: &[u8]) -> usize {
    let number = sequence
        .iter()
        .fold(0, |number, &byte| (number << 8) | u64::from(byte));
    (number.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> (64 - HASH_BITS)) as usize
}

/// Copies a module with its functions in another order.
struct Order {
    /// The new index of each function.
    indexes: Vec<u32>,
    /// The old positions of the module's own functions, in the new order.
    bodies: Vec<usize>,
}

impl Order {
    /// The items of a section that has one for each of the module's own functions, in the new order.
    fn arrange<T: Clone>(
        &self,
        section: impl IntoIterator<Item = wasmparser::Result<T>>,
    ) -> wasmparser::Result<Vec<T>> {
        let items = section.into_iter().collect::<Result<Vec<T>, _>>()?;
        Ok(self.bodies.iter().map(|&old| items[old].clone()).collect())
    }
}

impl Reencode for Order {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, reencode::Error> {
        Ok(self.indexes[old as usize])
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), reencode::Error> {
        for type_index in self.arrange(section)? {
            functions.function(type_index);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), reencode::Error> {
        for body in self.arrange(section)? {
            self.parse_function_body(code, body)?;
        }
        Ok(())
    }
}
