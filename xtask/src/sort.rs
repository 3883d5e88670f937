//! Sorts the functions of a WebAssembly module by their names, so that the module compresses better.
//!
//! wasm-bindgen orders functions by size. Functions with similar names have similar code, such as the copies of a generic function, and
//! gzip finds a repetition only within 32 kB. The code of each function stays the same.

use std::convert::Infallible;
use std::error::Error;

use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{
    CodeSectionReader, CustomSectionReader, FunctionSectionReader, KnownCustom, Name, Parser, Payload,
    TypeRef,
};

/// The same module with its functions in the order of their names, and without the names.
pub fn sorted(module: &[u8]) -> Result<Vec<u8>, Box<dyn Error>> {
    let (imported, names) = functions_of(module)?;
    // Imported functions have the first indexes.
    let mut order: Vec<usize> = (0..names.len()).collect();
    order[imported..].sort_by_key(|&old| names[old]);
    let mut indexes = vec![0; names.len()];
    for (new, &old) in (0..).zip(&order) {
        indexes[old] = new;
    }
    let bodies = order[imported..].iter().map(|old| old - imported).collect();
    let mut sorted = Module::new();
    Order { indexes, bodies }.parse_core_module(&mut sorted, Parser::new(0), module)?;
    Ok(sorted.finish())
}

/// How many functions a module imports, and the name of each of its functions. A missing name is empty.
fn functions_of(module: &[u8]) -> wasmparser::Result<(usize, Vec<&str>)> {
    let (mut imported, mut names) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::FunctionSection(own) => names = vec![""; imported + own.count() as usize],
            Payload::CustomSection(section) => read_names(&section, &mut names)?,
            _ => {}
        }
    }
    Ok((imported, names))
}

fn read_names<'a>(section: &CustomSectionReader<'a>, names: &mut [&'a str]) -> wasmparser::Result<()> {
    let KnownCustom::Name(parts) = section.as_known() else {
        return Ok(());
    };
    for part in parts {
        if let Name::Function(namings) = part? {
            for naming in namings {
                let naming = naming?;
                names[naming.index as usize] = naming.name;
            }
        }
    }
    Ok(())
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

    fn parse_custom_section(
        &mut self,
        module: &mut Module,
        section: CustomSectionReader<'_>,
    ) -> Result<(), reencode::Error> {
        match section.as_known() {
            KnownCustom::Name(_) => Ok(()),
            _ => reencode::utils::parse_custom_section(self, module, section),
        }
    }
}
